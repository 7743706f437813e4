package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.model.TokenId;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operator's statement that a known amount of a token's backing is missing. An audit then
 * expects exactly that shortfall, and does not fail because of it.
 *
 * @param amount the whole shortfall, in the token's smallest unit on its origin chain
 */
public record Acknowledgement(TokenId token, BigInteger amount) {
  /** The command-line option that takes an acknowledgement. */
  public static final String OPTION = "--acknowledge-shortfall";

  private static final String NATIVE = "native";

  /**
   * The pattern of CHAIN:TOKEN:AMOUNT. It allows 100 digits for the amount, because a sum of forged
   * amounts can exceed 256 bits.
   */
  private static final Pattern FORM =
      Pattern.compile("([0-9]+):(native|0x\\p{XDigit}{40}):([1-9][0-9]{0,99})");

  /**
   * Parses the form that {@link #value} returns.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Acknowledgement parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "write CHAIN:TOKEN:AMOUNT as `mallard audit` prints it: the origin chain's ID, native or"
              + " the token's address, and a positive amount in its smallest unit");
    }
    BridgeAddress address =
        parts.group(2).equals(NATIVE) ? BridgeAddress.ZERO : BridgeAddress.fromHex(parts.group(2));
    return new Acknowledgement(
        new TokenId(RsmId.parse(parts.group(1)), address), new BigInteger(parts.group(3)));
  }

  /** Returns the value for {@link #OPTION}. It has no symbol, because symbols are not unique. */
  public String value() {
    return token.chain()
        + ":"
        + (token.isNative() ? NATIVE : token.address().toHex())
        + ":"
        + amount;
  }

  /**
   * Returns the {@link #value} followed by the connection's other chain. This form is unambiguous
   * with any number of chains.
   */
  public String valueWith(RsmId otherChain) {
    return value() + "@" + otherChain;
  }
}
