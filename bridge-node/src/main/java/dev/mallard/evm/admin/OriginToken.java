package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * A token on its origin chain: what every wrapped token is checked against, whichever command
 * registers it.
 *
 * @param address zero for the native token
 */
record OriginToken(ChainFile file, BridgeAddress address, TokenMetadata reported) {
  /**
   * @throws IOException if no ERC-20 token is there, or a wrapped one
   */
  static OriginToken read(DeployedChain origin, BridgeAddress address) throws IOException {
    if (!address.equals(BridgeAddress.ZERO)) {
      requireOriginal(origin, address);
    }
    return new OriginToken(origin.file(), address, TokenMetadata.read(origin, address));
  }

  private static void requireOriginal(DeployedChain origin, BridgeAddress address)
      throws IOException {
    ChainClient chain = origin.chain();
    String token = ChainText.token(origin.file(), address);
    if (!chain.hasCode(address.toHex())) {
      throw new IOException(token + " is an address where there is no contract");
    }
    var balanceOf = origin.token(address).balanceOf(origin.file().bridge().toHex());
    if (TokenMetadata.ask(chain, address, balanceOf).size() < Hash32.HASH_BYTES) {
      throw new IOException(token + " is no ERC-20 token: it does not answer balanceOf");
    }
    var home = ask(origin.bridge().homeOf(address.toHex()));
    BigInteger homeChain = home.component1();
    if (!homeChain.equals(origin.number())) {
      throw new IOException(
          token
              + " is a wrapped token, which can only return to chain "
              + homeChain
              + ": name its original there, "
              + home.component2());
    }
  }

  /**
   * Refuses values that differ from the token's own, or that leave one out.
   *
   * @param subject how messages name what gives them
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
    if (!given.isLegible()) {
      throw new IOException(
          subject
              + " gives a name or symbol with invisible characters, outer spaces or more than 64"
              + " bytes");
    }
  }

  /** The same, but another name or symbol only gives a warning: no amount depends on them. */
  Optional<String> verifyAllowingRename(TokenMetadata given, String subject) throws IOException {
    new OriginToken(file, address, new TokenMetadata("", "", reported.decimals()))
        .verify(given, subject);
    return reported
        .mismatch(given, label())
        .map(mismatch -> subject + " permanently gives " + mismatch);
  }

  /** The token's own values, with the given ones for those that it does not report. */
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

  /** For a plan: the step that makes these values permanent. */
  String wrapping(TokenMetadata metadata) {
    List<String> unchecked = reported.missing();
    return "create the wrapped token for "
        + label()
        + ", permanently with "
        + metadata.describe()
        + (unchecked.isEmpty()
            ? ""
            : " (not from the token: " + String.join(", ", unchecked) + ")");
  }

  /** The call of that step, on the destination's TokenBridge. */
  RemoteFunctionCall<?> registration(TokenBridge bridge, TokenMetadata metadata) {
    BigInteger decimals = BigInteger.valueOf(metadata.decimals().orElseThrow());
    return bridge.registerWrapped(
        file.number(), address.toHex(), metadata.name(), metadata.symbol(), decimals);
  }

  String label() {
    return ChainText.token(file, address);
  }
}
