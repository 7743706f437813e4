package dev.mallard.chain;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads small files as editors and shells save them: UTF-8, or UTF-16 with a byte order mark. */
public final class TextFile {
  /** The maximum size of a configuration or chain file, in bytes. */
  public static final int BYTES_MAX = 1 << 20;

  private static final String BYTE_ORDER_MARK = "\ufeff";

  private TextFile() {}

  /**
   * Signals that the path exists but cannot be used: it is a folder, is too large, or does not
   * contain text.
   */
  public static final class UnusableException extends IOException {
    private final String reason;

    private UnusableException(Path file, String reason) {
      super(file + " " + reason);
      this.reason = reason;
    }

    /** Returns the message without the file name, for example "is a folder". */
    public String reason() {
      return reason;
    }
  }

  /** Reads a text file of at most {@link #BYTES_MAX} bytes, and strips any byte order mark. */
  public static String read(Path file) throws IOException {
    return decode(bytes(file, BYTES_MAX))
        .orElseThrow(() -> new UnusableException(file, "is not UTF-8 text; save it as UTF-8"));
  }

  /** Reads all bytes of a file or pipe. Fails if there are more than {@code bytesMax}. */
  public static byte[] bytes(Path file, int bytesMax) throws IOException {
    if (Files.isDirectory(file)) {
      throw new UnusableException(file, "is a folder; specify a file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(bytesMax + 1);
      if (bytes.length > bytesMax) {
        throw new UnusableException(
            file, "is larger than " + bytesMax + " bytes; specify another file");
      }
      return bytes;
    }
  }

  /**
   * Decodes the bytes and strips any byte order mark. Returns empty if the encoding is invalid or
   * the text contains a NUL character.
   */
  public static Optional<String> decode(byte[] bytes) {
    try {
      String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return Optional.of(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text)
          .filter(any -> text.indexOf(0) < 0);
    } catch (CharacterCodingException notText) {
      return Optional.empty();
    }
  }

  private static Charset charset(byte[] bytes) {
    int start = bytes.length < 2 ? 0 : Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
    return start == 0xfeff || start == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
  }
}
