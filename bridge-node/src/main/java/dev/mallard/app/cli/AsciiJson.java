package dev.mallard.app.cli;

import java.util.HexFormat;

/** Escapes JSON text so that no character in it is a command to a terminal, and none is lost. */
public final class AsciiJson {
  private AsciiJson() {}

  /** The same document in ASCII. Its writer has escaped the characters below the space. */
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
