package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.WritableChains;
import dev.mallard.chain.MessageId;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.message.MessageRetry;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.MessageReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code mallard retry}: executes a failed message again, or a receipt that the sending contract
 * failed to handle.
 */
@Command(
    name = "retry",
    description = {
      "Retry a failed message, or a response that failed in the sender's contract.",
      "Any account may pay the gas. A retry that would fail is not sent."
    },
    footer = {
      "",
      "The Inbox keeps a failed message only if its sender asked for that, for 30 days and until",
      "its deadline. A failed transfer is refunded instead."
    })
public final class RetryCommand extends BaseCommand {

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    MessageId id = messageId(text);
    Optional<ChainDescriptor> otherFamily =
        ChainDescriptor.find(bridge.skipped(), id.stream().destination());
    return otherFamily.isPresent() ? retryResponse(id, otherFamily.get()) : retry(id);
  }

  private int retryResponse(MessageId id, ChainDescriptor destination) throws IOException {
    ChainFile source = bridge.named(id.stream().source());
    try (WritableChains chains = new WritableChains(options.open(bridge.testUserKeystore()));
        MessageReader reader = Families.of(destination).messages().open(destination)) {
      Optional<TransactionPlan> retry = MessageRetry.planResponse(id, chains.open(source), reader);
      if (retry.isEmpty()) {
        println(
            ("Chain " + source.id() + " keeps no response to " + id)
                + (": there is nothing to retry. For its outcome:  mallard message " + id));
        return ExitCode.OK;
      }
      return options.execute(retry.get()).exitCode();
    }
  }

  private int retry(MessageId id) throws IOException {
    List<ChainFile> files = bridge.of(id);
    try (WritableChains chains = new WritableChains(options.open(bridge.testUserKeystore()))) {
      List<WritableChain> ends = chains.open(files);
      Optional<TransactionPlan> retry = MessageRetry.plan(id, ends.getFirst(), ends.getLast());
      if (retry.isEmpty()) {
        println("Message " + id + " was executed: there is nothing to retry.");
        return ExitCode.OK;
      }
      return options.execute(retry.get()).exitCode();
    }
  }
}
