package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.claim.ClaimChains;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.claim.MessageRetry;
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
      "Any account may pay the gas, but on an EVM chain it must have no code: no Safe, and no"
          + " EIP-7702 delegation. A retry that would fail is not sent."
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
    List<ChainDescriptor> ends = bridge.ends(id);
    AccountKey key = options.openAccount(bridge.testUserKeystore());
    ClaimChains chains = new ClaimChains(openChains(), ends, Optional.of(key));
    var doubts = new ForgeryCheck(openChains(), ends).all();
    doubts.forEach(doubt -> warn(doubt.text()));
    for (ChainDescriptor file : ends) {
      if (options.isExporting() && Families.of(file).accountOf(key).isPresent()) {
        // First open the account, which detects whether a retry that an earlier run exported has
        // executed. If it has, the checks below could refuse to retry the same message.
        var _ = chains.planner(file.id());
      }
    }
    if (options.executor().hasEnded()) {
      return ExitCode.of(options.executor().ending());
    }
    MessageRetry retry = new MessageRetry(chains, id);
    Optional<Plan> plan = retry.plan();
    if (plan.isEmpty()) {
      ForgeryCheck.requireKnownOutcome(id, doubts);
      println(retry.describeNoRetry());
      return ExitCode.OK;
    }
    return ExitCode.of(options.executor().executeLast(plan.get()));
  }
}
