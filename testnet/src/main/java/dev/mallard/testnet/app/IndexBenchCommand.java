package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.testnet.bench.parts.IndexBench;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard bench index} command. */
@Command(
    name = "index",
    description = {
      "Compare look-ups in a message index with those in one of a tenth of its size.",
      "Exits with 1 if they take more than twice as long, or if the heap grows."
    })
final class IndexBenchCommand extends DevCommand {
  private static final int MESSAGES_MIN = 1_000;
  private static final int MESSAGES_MAX = 100_000_000;

  @Option(
      names = "--messages",
      paramLabel = "N",
      defaultValue = "1000000",
      description = "Messages in the larger index (default: ${DEFAULT-VALUE}).")
  private int messages;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    requireInRange("--messages", messages, MESSAGES_MIN, MESSAGES_MAX);
    Path folder = Files.createTempDirectory("mallard-index-");
    try {
      IndexBench.Result result = IndexBench.run(folder, messages, json.text());
      json.print(result);
      return result.ok() ? ExitCode.OK : ExitCode.FAILED;
    } finally {
      NetworkFolder.deleteTree(folder);
    }
  }
}
