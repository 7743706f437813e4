package dev.mallard.config;

import java.util.OptionalInt;

/** Detects nesting that would overflow the TOML parser's stack, before the parser runs. */
final class TomlNesting {
  /** The maximum nesting depth of arrays and tables, and the maximum number of dots in one key. */
  static final int DEPTH_MAX = 16;

  private TomlNesting() {}

  /**
   * Returns the number of the first line that exceeds {@link #DEPTH_MAX}, or empty if none does.
   */
  static OptionalInt firstTooDeep(String toml) {
    int brackets = 0;
    int dots = 0;
    for (int at = 0; at < toml.length(); at++) {
      switch (toml.charAt(at)) {
        case '[', '{' -> brackets++;
        case ']', '}' -> brackets = Math.max(0, brackets - 1);
        case '.' -> dots++;
        case '=', ',', '\n' -> dots = 0;
        case '#' -> at = endOfLine(toml, at) - 1;
        case '"', '\'' -> at = endOfString(toml, at);
        default -> {}
      }
      if (brackets > DEPTH_MAX || dots > DEPTH_MAX) {
        return OptionalInt.of(Math.toIntExact(toml.substring(0, at + 1).lines().count()));
      }
    }
    return OptionalInt.empty();
  }

  private static int endOfLine(String toml, int from) {
    int end = toml.indexOf('\n', from);
    return end < 0 ? toml.length() : end;
  }

  /**
   * Returns the index of the last character of the string that opens at {@code start}. An
   * unterminated string ends with its line, or with the document if it is a multi-line string.
   */
  private static int endOfString(String toml, int start) {
    String quote = toml.substring(start, start + 1);
    String closing = toml.startsWith(quote.repeat(3), start) ? quote.repeat(3) : quote;
    for (int at = start + closing.length(); at < toml.length(); at++) {
      if (toml.startsWith(closing, at)) {
        int end = at + closing.length();
        // A multi-line string may end in one or two quote characters of its own, so the closing
        // delimiter is the last three of up to five quotes.
        while (closing.length() > 1 && end < at + 5 && toml.startsWith(quote, end)) {
          end++;
        }
        return end - 1;
      }
      if (toml.charAt(at) == '\n' && closing.length() == 1) {
        return at - 1;
      }
      if (toml.charAt(at) == '\\' && quote.equals("\"")) {
        at++;
      }
    }
    return toml.length() - 1;
  }
}
