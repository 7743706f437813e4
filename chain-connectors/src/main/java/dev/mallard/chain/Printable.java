package dev.mallard.chain;

import java.util.regex.Pattern;

/** Makes text from a chain, a peer or a file safe for terminals and logs. */
public final class Printable {
  /**
   * Matches control characters, line separators, and format characters that reorder or hide text.
   */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private Printable() {}

  /**
   * Returns the text on one line, with each control, format or line separator character replaced by
   * a question mark.
   */
  public static String of(String text) {
    return UNSAFE.matcher(text).replaceAll("?");
  }

  /**
   * Truncates the text to {@code charsMax} characters, and appends an ellipsis if it was longer.
   */
  public static String cut(String text, int charsMax) {
    return text.length() <= charsMax ? text : text.substring(0, charsMax) + "…";
  }
}
