package dev.mallard.cli.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores a sample download of a chain file, with the record of its origin. */
final class DownloadSample {
  private DownloadSample() {}

  /** Takes the fixture folder, which must already have {@code chain-7.toml}. */
  public static void main(String[] args) throws IOException {
    new ChainFileStore(Path.of(args[0], "downloads"))
        .add(Files.readAllBytes(Path.of(args[0], "chain-7.toml")), "sample");
  }
}
