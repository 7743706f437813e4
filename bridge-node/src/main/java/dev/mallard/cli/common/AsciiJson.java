package dev.mallard.cli.common;

import java.util.HexFormat;

/**
 * Escapes non-ASCII characters in JSON text, so that a terminal cannot interpret them as control
 * codes and no information is lost.
 */
public final class AsciiJson {
  private AsciiJson() {}

  /**
   * Returns the JSON text with every character above {@code ~} escaped. The JSON writer must
   * already have escaped the control characters below the space.
   */
  public static String of(String json) {
    StringBuilder ascii = new StringBuilder(json.length());
    for (int i = 0; i < json.length(); i++) {
      char next = json.charAt(i);
      if (next <= '~') {
        ascii.append(next);
      } else {
        ascii.append("\\u").append(HexFormat.of().toHexDigits(next));
      }
    }
    return ascii.toString();
  }
}
