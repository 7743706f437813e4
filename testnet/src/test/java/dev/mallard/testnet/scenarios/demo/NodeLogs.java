package dev.mallard.testnet.scenarios.demo;

import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the log files of a network's bridge nodes. */
public final class NodeLogs {
  private NodeLogs() {}

  /**
   * Returns the warning and error lines that each node logged after it was asked to stop, with
   * their stack traces.
   *
   * @throws IOException if no log shows a graceful shutdown
   */
  public static List<String> shutdownWarnings(NetworkFolder folder) throws IOException {
    List<String> warnings = new ArrayList<>();
    int stops = 0;
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder.logs(), "node-*.log")) {
      for (Path log : logs) {
        boolean isStopping = false;
        for (String line : Files.readAllLines(log)) {
          if (line.contains("NodeCommand [stop] Stopping")) {
            isStopping = true;
            stops++;
          } else if (isStopping && (line.contains(" WARN ") || line.contains(" ERROR "))) {
            warnings.add(log.getFileName() + ": " + line);
          } else if (isStopping && !warnings.isEmpty() && line.startsWith("\t")) {
            warnings.add(line);
          }
        }
      }
    }
    if (stops == 0) {
      throw new IOException("no node in " + folder.root() + " was shut down gracefully");
    }
    return warnings;
  }
}
