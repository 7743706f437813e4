package dev.mallard.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes a fixture for compatibility tests: a downloaded chain file, with the hidden file that
 * records the download's fingerprint.
 */
final class DownloadSample {
  private DownloadSample() {}

  /**
   * Writes the fixture into the folder given as the only argument, which must already have {@code
   * chain-7.toml}.
   */
  public static void main(String[] args) throws IOException {
    new ChainFileStore(Path.of(args[0], "downloads"))
        .add(Files.readAllBytes(Path.of(args[0], "chain-7.toml")), "sample");
  }
}
