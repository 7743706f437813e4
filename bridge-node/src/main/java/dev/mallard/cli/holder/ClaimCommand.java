package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.flow.claim.ClaimChains;
import dev.mallard.operations.flow.claim.Claimables;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.send.Execution;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard claim} command, which claims refunds for cancelled payouts and releases
 * delayed payouts.
 */
@Command(
    name = "claim",
    description = {
      "Claim refunds for cancelled payouts, and release delayed payouts that are ready.",
      "For a token route, request the refund of a transfer that has failed or was cancelled.",
      "With the ID of a message that Algorand has cancelled, run its sender's callback.",
      "Tokens go only to the transfer's own accounts. Any account may pay the gas, but on an EVM chain"
          + " most steps need one without code: no Safe, and no EIP-7702 delegation."
    },
    footer = {
      "",
      "Exits with 1 if a chain fails, or if a token route refuses the named transfer's payout or refund for now.",
      "Exits with 75 while only the recipient can cancel a route's payout that is refused.",
      "A payout that still waits in the TokenBridge is no failure here, but is one for `mallard release ID`."
    })
public final class ClaimCommand extends BaseCommand {

  @Parameters(
      paramLabel = "ID",
      arity = "0..1",
      description =
          "One transfer or message, as in 31337-31338-7 (default: all open claims, and the account's delayed"
              + " payouts, except those that need unusually much gas).")
  private @Nullable String text;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    Optional<MessageId> id = Optional.ofNullable(text).map(this::messageId);
    List<ChainDescriptor> files = id.isPresent() ? bridge.ends(id.get()) : bridge.descriptors();
    ClaimChains chains =
        new ClaimChains(
            openChains(), files, Optional.of(options.openAccount(bridge.testUserKeystore())));
    new ForgeryCheck(openChains(), files).all().forEach(doubt -> warn(doubt.text()));
    Claimables search = new Claimables(chains);
    List<Claimable> found = id.isPresent() ? search.of(id.get()) : search.all();
    if (found.isEmpty()) {
      println("There is no open claim and no delayed payout.");
      println(
          id.isPresent()
              ? ClaimChains.IGNORED_PAYOUTS
              : "Payouts to other accounts, or from a chain whose file was not given, are ignored:"
                  + " see `mallard release --list`.");
      for (MessageId last : search.inFlight()) {
        println("Entries in flight may still create one:  mallard deliver " + last);
      }
    }
    return collect(found, id);
  }

  /**
   * Claims each refund and releases each delayed payout that can be collected now, prints why the
   * others cannot, and returns the exit code. After a failure it continues with the next item,
   * unless a transaction was sent and remains unconfirmed.
   */
  private int collect(List<Claimable> found, Optional<MessageId> named) throws IOException {
    int code = ExitCode.OK;
    for (Claimable owed : found) {
      switch (owed) {
        case Claimable.Blocked left -> println(left.why());
        case Claimable.Refused refused -> {
          println(refused.why());
          if (named.isPresent()) {
            println("Once that is resolved, repeat:  mallard claim " + named.get());
            code = ExitCode.FAILED;
          }
        }
        case Claimable.Unknown unknown -> {
          err().println("mallard: " + unknown.why());
          code = ExitCode.FAILED;
        }
        case Claimable.Unaffordable unaffordable -> {
          err().println("mallard: " + unaffordable.why());
          code = ExitCode.FAILED;
        }
        case Claimable.Waiting waiting -> {
          println(waiting.why());
          options.markUnfinished();
        }
        case Claimable.Preparation first -> {
          Optional<Execution> end = execute(first.step());
          int next =
              end.filter(Execution::isDone).isPresent()
                  ? collect(List.of(first.outcome().read()), named)
                  : exitCode(end);
          code = Math.max(code, next);
        }
        case Claimable.Due due -> code = Math.max(code, exitCode(execute(due)));
      }
      if (options.executor().exportedFile().isPresent()) {
        return ExitCode.UNFINISHED;
      }
    }
    return code;
  }

  /**
   * Returns the exit code for one refund or payout. One that was skipped because it needs unusually
   * much gas is no failure: the user can claim it by its ID.
   */
  private static int exitCode(Optional<Execution> end) {
    return end.map(one -> one instanceof Execution.Skipped ? ExitCode.OK : ExitCode.of(one))
        .orElse(ExitCode.FAILED);
  }

  /**
   * Sends the transactions for one refund or payout. After a failure it prints the error and
   * returns empty, unless a pending transaction blocks the account, in which case it throws.
   */
  private Optional<Execution> execute(Claimable.Due due) throws IOException {
    try {
      Execution end = options.executor().execute(due.plan());
      switch (end) {
        case Execution.Skipped(String reason) -> warn(reason);
        case Execution.Exported _ -> {}
        default -> due.nextSteps().get().forEach(this::println);
      }
      return Optional.of(end);
    } catch (IOException failure) {
      if (due.plan().blocksPayer(failure)) {
        throw failure;
      }
      err().println("mallard: " + failure.getMessage());
      return Optional.empty();
    }
  }
}
