package dev.mallard.operations.evm.issuer;

import dev.mallard.chain.Printable;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.utils.Numeric;

/**
 * Whether an issuer's token lets its route mint and burn.
 *
 * @param available how much the token's own limit lets the route mint now, if it has such a limit
 * @param remedy the call that grants the rights, or the token's objection; empty if they work
 */
public record MintingRights(
    boolean granted, Optional<BigInteger> available, Optional<String> remedy) {
  /** OpenZeppelin 5's {@code AccessControlUnauthorizedAccount(address, bytes32)}. */
  private static final Pattern ROLE_ERROR =
      Pattern.compile("0xe2517d3f\\p{XDigit}{64}(\\p{XDigit}{64})");

  /** OpenZeppelin 4's revert reason. */
  private static final Pattern ROLE_REASON = Pattern.compile("is missing role 0x(\\p{XDigit}{64})");

  private static final int ADDRESS_BITS = 160;

  /**
   * Checks the rights of a route's contract. Returns empty if the contract needs none, because it
   * does not mint, or mints a token that the route has created.
   */
  public static Optional<MintingRights> of(RouteEnd end) throws IOException {
    TokenProbe token = new TokenProbe(end.chain(), end.custody().token());
    return switch (end.custody().mode()) {
      case LOCK, RESERVE -> Optional.empty();
      case ERC7802 -> end.hasCreatedToken() ? Optional.empty() : Optional.of(erc7802(end, token));
      case XERC20 -> Optional.of(xerc20(end, token));
      case FIAT_TOKEN -> Optional.of(fiatToken(end, token));
    };
  }

  private static MintingRights erc7802(RouteEnd end, TokenProbe token) throws IOException {
    String route = Eip55.checksummed(end.address());
    Optional<RefusedException> mint = token.refusal(end.address(), ofOne("crosschainMint"));
    Optional<RefusedException> burn = token.refusal(end.address(), ofOne("crosschainBurn"));
    List<String> grants =
        Stream.concat(mint.stream(), burn.stream())
            .flatMap(refusal -> missingRole(refusal).stream())
            .distinct()
            .map(role -> "grantRole(0x" + role + ", " + route + ")")
            .toList();
    if (!grants.isEmpty()) {
      return missing(
          "the role's administrator calls "
              + String.join(" and ", grants)
              + " on the token "
              + token.label());
    }
    if (mint.isPresent()) {
      return missing(
          ("let " + route + " call crosschainMint and crosschainBurn on the token " + token.label())
              + (". ERC-7802 leaves that call to the token, which now refuses: "
                  + reason(mint.get())));
    }
    return new MintingRights(true, Optional.empty(), Optional.empty());
  }

  private static MintingRights xerc20(RouteEnd end, TokenProbe token) throws IOException {
    Address route = new Address(end.address().toHex());
    if (isZero(token.word("mintingMaxLimitOf", route))
        || isZero(token.word("burningMaxLimitOf", route))) {
      String amount = dailyAmount(end);
      return missing(
          (holder(token, "owner") + " calls setLimits(" + Eip55.checksummed(end.address()))
              + (", " + amount + ", " + amount + ") on the token " + token.label())
              + "; the amounts are the most to mint and to burn in a day");
    }
    return trial(end, token, token.word("mintingCurrentLimitOf", route));
  }

  private static MintingRights fiatToken(RouteEnd end, TokenProbe token) throws IOException {
    Address route = new Address(end.address().toHex());
    Optional<BigInteger> allowance = token.word("minterAllowance", route);
    if (isZero(token.word("isMinter", route)) || isZero(allowance)) {
      return missing(
          (holder(token, "masterMinter")
                  + " calls configureMinter("
                  + Eip55.checksummed(end.address()))
              + (", " + dailyAmount(end) + ") on the token " + token.label())
              + "; the amount is the total to mint, and burns do not restore it");
    }
    return trial(end, token, allowance);
  }

  /**
   * Simulates a mint by the route. Even with the rights granted, a token can refuse because it is
   * paused, or has blocklisted the route.
   */
  private static MintingRights trial(RouteEnd end, TokenProbe token, Optional<BigInteger> available)
      throws IOException {
    Optional<String> objection =
        token
            .refusal(end.address(), ofOne("mint"))
            .filter(_ -> !isZero(available))
            .map(refusal -> "the token " + token.label() + " refuses to mint: " + reason(refusal));
    return new MintingRights(objection.isEmpty(), available, objection);
  }

  /**
   * Returns the amount to suggest for the token's own minting limit: the sum of the capacities of
   * the route's rate limits, in the notation of Solidity and Foundry's {@code cast}.
   */
  private static String dailyAmount(RouteEnd end) throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (RsmId remote : end.links().keySet()) {
      sum = sum.add(end.rate(remote).capacity());
    }
    int decimals = end.custody().decimals();
    return (sum.signum() == 0 ? "AMOUNT" : Amounts.format(sum, decimals)) + "e" + decimals;
  }

  private static String holder(TokenProbe token, String role) throws IOException {
    return "the token's "
        + role
        + token
            .word(role)
            .filter(word -> word.bitLength() <= ADDRESS_BITS)
            .map(word ->
                " " + Eip55.checksummed(BridgeAddress.fromHex(new Address(word).getValue())))
            .orElse("");
  }

  private static Optional<String> missingRole(RefusedException refusal) {
    Matcher error = ROLE_ERROR.matcher(Numeric.toHexString(refusal.revertData()));
    Matcher reason =
        ROLE_REASON.matcher(new String(refusal.revertData(), StandardCharsets.ISO_8859_1));
    if (error.matches()) {
      return Optional.of(error.group(1));
    }
    return reason.find() ? Optional.of(reason.group(1)) : Optional.empty();
  }

  private static String ofOne(String function) {
    return TokenProbe.encode(function, TokenProbe.NO_HOLDER, new Uint256(1));
  }

  private static String reason(RefusedException refusal) {
    return Printable.of(String.valueOf(refusal.getMessage()));
  }

  private static boolean isZero(Optional<BigInteger> word) {
    return word.orElse(BigInteger.ZERO).signum() == 0;
  }

  private static MintingRights missing(String remedy) {
    return new MintingRights(false, Optional.empty(), Optional.of(remedy));
  }
}
