package dev.mallard.keys;

import dev.mallard.chain.TextFile;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Derives the candidate passwords from a password file, because tools read such files differently.
 * geth takes the bytes of the first line, Foundry's cast drops trailing white space, ethers
 * normalizes to NFKC, and earlier releases of Mallard dropped white space at both ends. The
 * keystore's MAC identifies the right candidate. A file without such ambiguities yields only one.
 */
final class Passwords {
  private Passwords() {}

  /**
   * Returns the distinct candidate passwords for a file's content. The first candidate is the
   * file's first line, with which new keystores are encrypted.
   */
  static List<Bytes> inFile(byte[] file) {
    String lenient = new String(file, StandardCharsets.UTF_8);
    String text = TextFile.decode(file).orElse(lenient);
    String raw = firstLine(new String(file, StandardCharsets.ISO_8859_1));
    Stream<Bytes> decoded =
        Stream.of(firstLine(text), text.stripTrailing(), text.strip(), lenient.strip())
            .flatMap(password -> typed(password).stream());
    return Stream.concat(decoded, Stream.of(Bytes.wrap(raw.getBytes(StandardCharsets.ISO_8859_1))))
        .distinct()
        .toList();
  }

  static List<Bytes> typed(String password) {
    return Stream.of(password, Normalizer.normalize(password, Normalizer.Form.NFKC))
        .distinct()
        .map(form -> Bytes.wrap(form.getBytes(StandardCharsets.UTF_8)))
        .toList();
  }

  private static String firstLine(String text) {
    int end = text.indexOf('\n');
    String line = end < 0 ? text : text.substring(0, end);
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }
}
