package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts child processes that sleep for a minute. */
final class Sleepers {
  private Sleepers() {}

  static ChildProcess start(Path folder) throws IOException {
    return ChildProcess.start(
        "sleeper", List.of("sleep", "60"), folder, folder.resolve("sleeper.log"));
  }
}
