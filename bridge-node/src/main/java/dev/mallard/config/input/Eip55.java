package dev.mallard.config.input;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.stake.BridgeAddress;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses addresses that users enter. A mixed-case address must have a valid EIP-55 checksum, which
 * catches typing errors. Addresses in all lower case or all upper case carry no checksum.
 */
public final class Eip55 {
  private static final int DIGITS = 2 * BridgeAddress.ADDRESS_BYTES;

  private Eip55() {}

  /** Parses an address like {@link #parse}, but returns empty instead of throwing. */
  public static Optional<BridgeAddress> read(String text) {
    try {
      return Optional.of(parse(text));
    } catch (IllegalArgumentException noAddress) {
      return Optional.empty();
    }
  }

  /**
   * Parses a non-zero address.
   *
   * @throws IllegalArgumentException if the address is invalid or zero; the message gives the cause
   *     without quoting the text
   */
  public static BridgeAddress parse(String text) {
    BridgeAddress address = parseOrZero(text);
    if (address.equals(BridgeAddress.ZERO)) {
      throw new IllegalArgumentException("it is the zero address");
    }
    return address;
  }

  /**
   * Parses an address like {@link #parse}, but also accepts the zero address. Some inputs give it a
   * special meaning, such as the native token.
   */
  public static BridgeAddress parseOrZero(String text) {
    String trimmed = PastedText.trim(text);
    if (!trimmed.regionMatches(true, 0, "0x", 0, 2)) {
      throw new IllegalArgumentException("it does not begin with 0x");
    }
    String digits = trimmed.substring(2);
    if (!digits.matches("[0-9a-fA-F]*")) {
      throw new IllegalArgumentException("it has a character that is not a hex digit");
    }
    if (digits.length() != DIGITS) {
      throw new IllegalArgumentException("it has " + digits.length() + " digits, not " + DIGITS);
    }
    String lower = digits.toLowerCase(Locale.ROOT);
    boolean isMixed = !digits.equals(lower) && !digits.equals(digits.toUpperCase(Locale.ROOT));
    BridgeAddress address = BridgeAddress.fromHex("0x" + lower);
    if (isMixed && !checksummed(address).equals("0x" + digits)) {
      throw new IllegalArgumentException("its checksum (EIP-55) is wrong, so it was mistyped");
    }
    return address;
  }

  /**
   * Returns the address with its EIP-55 checksum: a digit is upper case if the corresponding nibble
   * in the hash of the lower-case text exceeds 7.
   */
  public static String checksummed(BridgeAddress address) {
    String lower = address.toHex().substring(2);
    byte[] hash = KeccakAccumulator.keccak(lower.getBytes(StandardCharsets.US_ASCII)).toBytes();
    StringBuilder text = new StringBuilder("0x");
    for (int i = 0; i < lower.length(); i++) {
      int nibble = (hash[i / 2] >> (i % 2 == 0 ? 4 : 0)) & 0xf;
      text.append(nibble > 7 ? Character.toUpperCase(lower.charAt(i)) : lower.charAt(i));
    }
    return text.toString();
  }
}
