package dev.mallard.chain;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces small files so that a reader sees the old or the new content. Does not sync. */
public final class AtomicFile {
  private AtomicFile() {}

  /**
   * Writes the text to {@code FILE.new} in UTF-8, then renames that file atomically to {@code
   * file}.
   */
  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Like {@link #write(Path, String)}, for binary content. */
  public static void write(Path file, byte[] content) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
  }
}
