package dev.mallard.operations.family.chain;

import dev.mallard.chain.Sha256;
import dev.mallard.chain.TextFile;
import dev.mallard.config.input.PastedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;

/** The SHA-256 hash of all bytes of a chain or ledger file, as {@code sha256sum} prints it. */
public record Fingerprint(String hex) {
  private static final String PREFIX = "sha256=";

  public Fingerprint {
    if (!hex.matches("[0-9a-f]{64}")) {
      throw new IllegalArgumentException("a fingerprint is sha256= followed by 64 hex digits");
    }
  }

  /** Parses 64 hex digits, which may follow {@code sha256=} or {@code #sha256=}. */
  public static Fingerprint parse(String text) {
    return new Fingerprint(
        PastedText.trim(text).toLowerCase(Locale.ROOT).replaceFirst("^#?" + PREFIX, ""));
  }

  public static Fingerprint of(byte[] content) {
    return new Fingerprint(HexFormat.of().formatHex(Sha256.newDigest().digest(content)));
  }

  public static Fingerprint of(Path file) throws IOException {
    return of(TextFile.bytes(file, TextFile.BYTES_MAX));
  }

  /** Returns the text that follows the # in a chain file's URL. */
  @Override
  public String toString() {
    return PREFIX + hex;
  }
}
