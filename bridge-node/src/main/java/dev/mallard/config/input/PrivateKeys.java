package dev.mallard.config.input;

import dev.mallard.keys.AlgorandMnemonic;
import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Parses private keys that users export from wallets. Error messages never quote any part of a key.
 */
public final class PrivateKeys {
  private static final int DIGITS = 2 * BridgeKey.BYTES;
  private static final Pattern KEY = Pattern.compile("(?:0[xX])?\\p{XDigit}{" + DIGITS + ",}");

  /** The error for a recovery phrase on the command line. */
  public static final String PHRASE_IN_ARGUMENTS =
      "the arguments seem to contain a recovery phrase, which no command takes: use the prompt of"
          + " `mallard key import FILE --mnemonic`, and clear your shell's history";

  private PrivateKeys() {}

  /**
   * Parses a key of 64 hex digits, with or without the prefix {@code 0x}.
   *
   * @throws IllegalArgumentException if the text is not a valid key; the message gives the cause
   */
  public static BridgeKey parse(String text, SignatureScheme scheme) {
    String digits = PastedText.trim(text).replaceFirst("^0[xX]", "");
    if (digits.startsWith("{")) {
      throw new IllegalArgumentException("it is JSON; give a keystore with --keystore");
    }
    if (!digits.matches("\\p{XDigit}*")) {
      throw new IllegalArgumentException(
          "it has a character that is not a hex digit; give one key, not a recovery phrase"
              + " (an Algorand mnemonic needs --mnemonic or --mnemonic-file)");
    }
    if (digits.length() != DIGITS) {
      throw new IllegalArgumentException("it has " + digits.length() + " digits, not " + DIGITS);
    }
    try {
      return BridgeKey.of(scheme, HexFormat.of().parseHex(digits));
    } catch (IllegalArgumentException outside) {
      throw new IllegalArgumentException("it is zero, or not below the order of secp256k1");
    }
  }

  /** Returns whether a command-line argument looks like a private key. */
  public static boolean looksLikePrivateKey(String argument) {
    return KEY.matcher(PastedText.trim(argument)).matches();
  }

  /**
   * Returns the error message with everything that looks like a private key redacted. A message
   * that quotes a recovery phrase is replaced entirely.
   */
  public static String redact(String error) {
    return AlgorandMnemonic.appearsIn(error)
        ? PHRASE_IN_ARGUMENTS
        : KEY.matcher(error).replaceAll("(hex digits, not shown)");
  }
}
