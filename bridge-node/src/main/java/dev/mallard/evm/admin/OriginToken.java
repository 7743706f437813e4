package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * A token on its origin chain. Commands check a wrapped token's name, symbol and decimals against
 * this original before they register it.
 *
 * @param address the token's address; zero for the native token
 * @param reported the metadata that the token itself reports; for the native token, the metadata in
 *     the chain file
 */
record OriginToken(ChainFile file, BridgeAddress address, TokenMetadata reported) {
  /**
   * Reads a token from its origin chain.
   *
   * @throws IOException if the address holds no ERC-20 token, or a wrapped token
   */
  static OriginToken read(DeployedChain origin, BridgeAddress address) throws IOException {
    if (!address.equals(BridgeAddress.ZERO)) {
      requireOriginal(origin, address);
    }
    return new OriginToken(origin.file(), address, Erc20Metadata.read(origin, address));
  }

  private static void requireOriginal(DeployedChain origin, BridgeAddress address)
      throws IOException {
    ChainClient chain = origin.chain();
    String token = ChainText.token(origin.file(), address);
    if (!chain.hasCode(address.toHex())) {
      throw new IOException(token + " has no contract code");
    }
    var balanceOf = origin.token(address).balanceOf(origin.file().bridge().toHex());
    if (Erc20Metadata.callRaw(chain, address, balanceOf).size() < Hash32.HASH_BYTES) {
      throw new IOException(token + " is not an ERC-20 token: it does not implement balanceOf");
    }
    var home = callView(origin.bridge().homeOf(address.toHex()));
    BigInteger homeChain = home.component1();
    if (!homeChain.equals(origin.number())) {
      throw new IOException(
          token
              + " is a wrapped token, which can only return to chain "
              + homeChain
              + ": specify the original token on that chain, "
              + home.component2());
    }
  }

  /**
   * Throws if the given metadata differs from the token's own, is incomplete, or cannot be
   * registered as it is.
   *
   * @param subject the source of the metadata, as error messages name it
   */
  void verify(TokenMetadata given, String subject) throws IOException {
    Optional<String> mismatch = reported.mismatch(given, label());
    if (mismatch.isPresent()) {
      throw new IOException(subject + " gives " + mismatch.get());
    }
    if (!given.missing().isEmpty()) {
      throw new IOException(
          subject + " would leave the wrapped token without a " + given.missing().getFirst());
    }
    if (!given.isRegistrable()) {
      throw new IOException(
          subject
              + " gives a name or symbol with invisible characters, outer spaces or more than 64"
              + " bytes");
    }
  }

  /**
   * Throws if the given metadata has different decimals than the token, is incomplete, or cannot be
   * registered as it is. A different name or symbol only yields the returned warning, because it
   * does not affect amounts.
   */
  Optional<String> verifyAllowingRename(TokenMetadata given, String subject) throws IOException {
    new OriginToken(file, address, new TokenMetadata("", "", reported.decimals()))
        .verify(given, subject);
    return reported
        .mismatch(given, label())
        .map(mismatch -> subject + " permanently sets " + mismatch);
  }

  /**
   * Returns the token's own metadata, completed with the given values for fields that it does not
   * report. Throws if the two conflict or a field is still missing.
   */
  TokenMetadata complete(TokenMetadata given) throws IOException {
    TokenMetadata all = given.or(reported);
    List<String> missing = all.missing();
    if (!missing.isEmpty()) {
      throw new IOException(
          label()
              + " reports no "
              + String.join(" or ", missing)
              + ": give "
              + missing.stream().map(value -> "--" + value).collect(Collectors.joining(" and "))
              + " to `mallard token add`");
    }
    verify(all, "this command");
    return all;
  }

  /**
   * Returns the user-facing description of the step that creates the wrapped token. It shows the
   * given metadata, which cannot be changed later.
   */
  String describeWrapping(TokenMetadata metadata) {
    List<String> unchecked = reported.missing();
    return "create the wrapped token for "
        + label()
        + ", permanently with "
        + metadata.describe()
        + (unchecked.isEmpty()
            ? ""
            : " (not from the token: " + String.join(", ", unchecked) + ")");
  }

  /** Returns the call that creates the wrapped token on the destination's TokenBridge. */
  RemoteFunctionCall<?> registration(TokenBridge bridge, TokenMetadata metadata) {
    BigInteger decimals = BigInteger.valueOf(metadata.decimals().orElseThrow());
    return bridge.registerWrapped(
        file.number(), address.toHex(), metadata.name(), metadata.symbol(), decimals);
  }

  String label() {
    return ChainText.token(file, address);
  }
}
