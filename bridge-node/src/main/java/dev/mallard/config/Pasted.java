package dev.mallard.config;

import java.util.regex.Pattern;

/** What comes along when a value is copied from a page, a chat or a spreadsheet. */
public final class Pasted {
  private static final Pattern MARGIN =
      Pattern.compile("^[\\s\\p{Z}\\p{Cf}]++|(?<![\\s\\p{Z}\\p{Cf}])[\\s\\p{Z}\\p{Cf}]++$");

  private Pasted() {}

  /** Without spaces of any kind and invisible characters at either end. */
  public static String trim(String text) {
    return MARGIN.matcher(text).replaceAll("");
  }
}
