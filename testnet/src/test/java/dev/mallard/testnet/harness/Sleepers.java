package dev.mallard.testnet.harness;

import dev.mallard.testnet.harness.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts child processes that sleep for a minute. */
public final class Sleepers {
  private Sleepers() {}

  public static ChildProcess start(Path folder) throws IOException {
    return ChildProcess.start(
        "sleeper", List.of("sleep", "60"), folder, folder.resolve("sleeper.log"));
  }
}
