package dev.mallard.app.cli;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.message.MessageRetry;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard retry}. */
@Command(
    name = "retry",
    description = {
      "Run a failed message again, or a response that its sender's contract did not take.",
      "Any account may pay the gas. A retry that would fail is not sent."
    },
    footer = {
      "",
      "The Inbox keeps a failed message only if its sender asked for that, for 30 days and until",
      "its deadline. A failed transfer is refunded instead."
    })
public final class RetryCommand implements Callable<Integer> {
  private final Terminal terminal;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  /**
   * @param terminal who is asked
   */
  public RetryCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public Integer call() throws IOException {
    MessageId id = MessageCommand.id(text, spec);
    List<ChainFile> files = bridge.of(id);
    PrintWriter out = spec.commandLine().getOut();
    try (ChainEnds chains = new ChainEnds(options.open(terminal, bridge.user()))) {
      List<ChainEnd> ends = chains.open(files);
      Optional<TransactionPlan> retry = MessageRetry.plan(id, ends.getFirst(), ends.getLast());
      if (retry.isEmpty()) {
        out.println("Message " + id + " was executed: there is nothing to retry.");
        return ExitCode.OK;
      }
      return options.carryOut(List.of(retry.get()), terminal, out).exitCode();
    } finally {
      out.flush();
    }
  }
}
