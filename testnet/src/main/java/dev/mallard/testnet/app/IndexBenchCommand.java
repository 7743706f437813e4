package dev.mallard.testnet.app;

import dev.mallard.cli.common.JsonOption;
import dev.mallard.testnet.bench.parts.IndexBench;
import dev.mallard.testnet.scenarios.TemporaryFolder;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.List;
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
    try (TemporaryFolder folder = new TemporaryFolder("mallard-index-")) {
      IndexBench.Result result = IndexBench.run(folder.path(), messages, json.text());
      return json.render(Report.of(List.of(), result, result.ok()));
    }
  }
}
