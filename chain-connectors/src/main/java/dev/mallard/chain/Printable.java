package dev.mallard.chain;

import java.util.regex.Pattern;

/** Makes text from a chain, a peer or a file safe for terminals and logs. */
public final class Printable {
  /** Control characters, line separators, and those that reorder or hide text. */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  private Printable() {}

  /** The text on one line, with a question mark for each character that a terminal would obey. */
  public static String of(String text) {
    return UNSAFE.matcher(text).replaceAll("?");
  }

  /** The first {@code charsMax} characters, and an ellipsis if there are more. */
  public static String cut(String text, int charsMax) {
    return text.length() <= charsMax ? text : text.substring(0, charsMax) + "…";
  }
}
