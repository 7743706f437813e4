package dev.mallard.testnet.attack;

import java.math.BigInteger;
import java.util.Locale;

/**
 * Builds contract creation code that makes one call many times and deploys no runtime code. A
 * single transaction can thus send as many messages as its gas pays for.
 */
final class RepeatedCall {
  /**
   * The length to which the generated EVM loop is padded. The data for the repeated call is
   * appended at this offset.
   */
  private static final int CODE_BYTES = 72;

  private static final String ZEROS = "(00)*$";

  private RepeatedCall() {}

  /**
   * Returns the creation code, in hex.
   *
   * @param data the call data, as {@code 0x…}; trailing zeros are omitted from the code, because
   *     memory is zero-initialized
   */
  static String code(String to, BigInteger value, String data, int times) {
    String content = data.substring(2);
    String trimmedData = content.replaceFirst(ZEROS, "");
    String code =
        String.format(
            Locale.ROOT,
            "61%04x61%04x5f39" // Copy the call data, without its trailing zeros, to memory.
                + "61%04x" // Push the loop counter.
                + "5b5f5f62%06x5f6b%024x73%s5af150" // Start of the loop: CALL the address.
                + "600190038060%02x57" // Decrement the counter and loop until zero.
                + "00",
            trimmedData.length() / 2,
            CODE_BYTES,
            times,
            content.length() / 2,
            value,
            to.substring(2),
            11);
    return "0x" + code + "00".repeat(CODE_BYTES - code.length() / 2) + trimmedData;
  }
}
