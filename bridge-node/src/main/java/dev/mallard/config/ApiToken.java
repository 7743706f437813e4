package dev.mallard.config;

import dev.mallard.chain.TextFile;
import dev.mallard.config.input.PastedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Locale;

/** The bearer token of the REST API. It is compared in constant time and never printed. */
public final class ApiToken {
  /**
   * The minimum token length in characters. A token of 24 random letters and digits cannot be
   * guessed.
   */
  public static final int TOKEN_CHARS_MIN = 24;

  /** The maximum token length in characters. */
  public static final int TOKEN_CHARS_MAX = 512;

  private static final String REMEDY =
      String.format(
          Locale.ROOT,
          "write one line of %d to %d letters, digits or - . _ ~ + / = into it, for example from: openssl rand -hex 32",
          TOKEN_CHARS_MIN,
          TOKEN_CHARS_MAX);

  private final byte[] token;

  private ApiToken(byte[] token) {
    this.token = token;
  }

  /**
   * Reads a token from a file that has it as its only line.
   *
   * @throws IOException if the file holds no valid token; the message gives the remedy and never
   *     quotes the content
   */
  public static ApiToken read(Path file) throws IOException {
    String text = PastedText.trim(TextFile.read(file));
    boolean isToken =
        text.matches("[A-Za-z0-9._~+/=-]{" + TOKEN_CHARS_MIN + "," + TOKEN_CHARS_MAX + "}");
    if (!isToken) {
      throw new IOException(REMEDY);
    }
    return new ApiToken(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns the token in plain text, for a client's Authorization header. */
  public String text() {
    return new String(token, StandardCharsets.ISO_8859_1);
  }

  /** Returns whether a client's token equals this one, in constant time. */
  public boolean matches(String presented) {
    return MessageDigest.isEqual(token, presented.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Override
  public String toString() {
    return "(a token)";
  }
}
