package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.admin.RebasingTokens;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Bytes4;
import org.web3j.abi.datatypes.generated.Uint256;

/** Finds out what an unverified token implements, by calls whose responses it decodes strictly. */
public record TokenProbe(DeployedChain chain, BridgeAddress token) {
  /** The most decimals that a route's contract accepts. */
  public static final int DECIMALS_MAX = 36;

  /** An account without a key, a balance or a role, for simulated calls. */
  static final Address NO_HOLDER = new Address("0x" + "5a".repeat(20));

  private static final String ERC165_ID = "0x01ffc9a7";
  private static final String ERC7802_ID = "0x33331994";
  private static final String INVALID_ID = "0xffffffff";

  /** Returns the metadata of an ERC-20 token, and refuses any other address. */
  TokenMetadata requireErc20() throws IOException {
    if (!chain.chain().isContract(token.toHex())) {
      throw new Refusal(label() + " is not a contract: check the address and the chain");
    }
    TokenMetadata metadata = Erc20Metadata.read(chain, token);
    if (metadata.decimals().isEmpty()
        || word("totalSupply").isEmpty()
        || word("balanceOf", NO_HOLDER).isEmpty()
        || word("mallardUnknownFunction").isPresent()) {
      throw new Refusal(
          label()
              + " is not an ERC-20 token with the functions decimals, totalSupply and balanceOf");
    }
    if (metadata.decimals().getAsInt() > DECIMALS_MAX) {
      throw new Refusal(label() + " has more than " + DECIMALS_MAX + " decimals");
    }
    return metadata;
  }

  /** Refuses a rebasing token, whose locked balance would change without a transfer. */
  void requireLockable() throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      return;
    }
    Optional<String> objection = RebasingTokens.objection(chain.chain(), token);
    if (objection.isPresent()) {
      throw new Refusal(label() + " " + objection.get());
    }
  }

  /**
   * Returns the standard by which a route can mint and burn the token.
   *
   * @param named the standard that the issuer has given, which the token must implement
   */
  RouteMode mintingStandard(Optional<RouteMode> named) throws IOException {
    if (accepts(encode("mallardUnknownFunction", NO_HOLDER, new Uint256(1)))) {
      throw new Refusal(
          label()
              + " has a fallback function that accepts any call, so a burn could succeed without burning: it can only be locked");
    }
    List<RouteMode> found = standards();
    if (named.isPresent() && !found.contains(named.get())) {
      throw new Refusal(
          label()
              + " does not implement "
              + named.get().word()
              + (found.isEmpty() ? "" : ", but " + words(found)));
    }
    if (found.isEmpty()) {
      throw new Refusal(
          label()
              + " implements none of ERC-7802 (with ERC-165), xERC20 and Circle's FiatToken: it can only be locked");
    }
    if (named.isEmpty() && found.size() > 1) {
      throw new Refusal(
          label()
              + " implements "
              + words(found)
              + ": append the one to use, as in ADDRESS:"
              + found.getFirst().word());
    }
    RouteMode mode = named.orElse(found.getFirst());
    if (accepts(burnOfOne(mode))) {
      throw new Refusal(
          label()
              + " lets an account without tokens or rights burn, so it does not implement "
              + mode.word());
    }
    return mode;
  }

  private List<RouteMode> standards() throws IOException {
    List<RouteMode> found = new ArrayList<>();
    if (supports(ERC165_ID, BigInteger.ONE)
        && supports(INVALID_ID, BigInteger.ZERO)
        && supports(ERC7802_ID, BigInteger.ONE)) {
      found.add(RouteMode.ERC7802);
    }
    if (hasViews(
        "mintingMaxLimitOf",
        "burningMaxLimitOf",
        "mintingCurrentLimitOf",
        "burningCurrentLimitOf")) {
      found.add(RouteMode.XERC20);
    }
    if (hasViews("isMinter", "minterAllowance") && word("masterMinter").isPresent()) {
      found.add(RouteMode.FIAT_TOKEN);
    }
    return found;
  }

  private boolean supports(String id, BigInteger expected) throws IOException {
    return word("supportsInterface", new Bytes4(Bytes.fromHexString(id).toArray()))
        .equals(Optional.of(expected));
  }

  private boolean hasViews(String... names) throws IOException {
    for (String name : names) {
      if (word(name, NO_HOLDER).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private static String burnOfOne(RouteMode mode) {
    return mode == RouteMode.FIAT_TOKEN
        ? encode("burn", new Uint256(1))
        : encode(mode == RouteMode.ERC7802 ? "crosschainBurn" : "burn", NO_HOLDER, new Uint256(1));
  }

  private boolean accepts(String data) throws IOException {
    return refusal(BridgeAddress.fromHex(NO_HOLDER.getValue()), data).isEmpty();
  }

  /** Simulates an account's call, and returns how it reverts. */
  Optional<RefusedException> refusal(BridgeAddress caller, String data) throws IOException {
    try {
      String _ = chain.chain().call(caller.toHex(), token.toHex(), data);
      return Optional.empty();
    } catch (RefusedException refused) {
      return Optional.of(refused);
    }
  }

  /** Calls a view, and returns its result if that is exactly one word. */
  Optional<BigInteger> word(String name, Type<?>... arguments) throws IOException {
    return ContractViews.tryRead(chain.chain(), new Erc20Reader(token).number(name, arguments))
        .flatMap(word -> word);
  }

  static String encode(String name, Type<?>... arguments) {
    return FunctionEncoder.encode(
        new org.web3j.abi.datatypes.Function(name, List.of(arguments), List.of()));
  }

  String label() {
    return Eip55.checksummed(token) + " on " + chainLabel(chain.id());
  }

  private static String words(List<RouteMode> modes) {
    return modes.stream().map(RouteMode::word).collect(Collectors.joining(" and "));
  }
}
