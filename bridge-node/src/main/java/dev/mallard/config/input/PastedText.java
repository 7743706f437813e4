package dev.mallard.config.input;

import java.util.regex.Pattern;

/**
 * Removes stray characters from values that were copied from a web page, a chat or a spreadsheet.
 */
public final class PastedText {
  private static final Pattern MARGIN =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}]++|(?<![\\s\\p{Z}\\p{Cf}])[\\s\\p{Z}\\p{Cf}]++$");

  private PastedText() {}

  /** Removes white space of any kind and invisible format characters from both ends of the text. */
  public static String trim(String text) {
    return MARGIN.matcher(text).replaceAll("");
  }
}
