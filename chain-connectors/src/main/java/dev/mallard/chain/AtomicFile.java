package dev.mallard.chain;

import java.io.IOException;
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
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    Files.move(Files.writeString(draft, text), file, StandardCopyOption.ATOMIC_MOVE);
  }
}
