package dev.mallard.app.cli.holder;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.WritableChains;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.transfer.Claimable;
import dev.mallard.evm.transfer.Claimables;
import dev.mallard.evm.transfer.MessageClaims;
import dev.mallard.family.Families;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
      "With the ID of a message that Algorand has cancelled, run its sender's callback.",
      "Any account may pay the gas; tokens go only to the transfer's own accounts."
    })
public final class ClaimCommand extends BaseCommand {

  @Parameters(
      paramLabel = "ID",
      arity = "0..1",
      description =
          "One transfer or message, as in 31337-31338-7 (default: all open claims, and the account's delayed"
              + " payouts).")
  private @Nullable String text;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    Optional<MessageId> id = Optional.ofNullable(text).map(this::messageId);
    Map<RsmId, Integer> cancelling = cancellingChains();
    Integer bytesMax = id.map(one -> cancelling.get(one.stream().destination())).orElse(null);
    if (bytesMax != null) {
      return claimMessage(id.orElseThrow(), bytesMax);
    }
    List<ChainFile> files =
        id.isPresent()
            ? bridge.of(id.get())
            : cancelling.isEmpty() ? bridge.chains() : bridge.at(null);
    try (WritableChains chains = new WritableChains(options.open(bridge.testUserKeystore()))) {
      List<WritableChain> ends = chains.open(files);
      List<Claimable> found =
          id.isPresent()
              ? Claimables.of(id.get(), ends.getFirst(), ends.getLast())
              : all(ends, cancelling.keySet());
      if (found.isEmpty()) {
        println(
            "There is no open claim and no delayed payout"
                + (cancelling.isEmpty() || id.isPresent() ? "." : " on the EVM chains."));
        for (MessageId last : Claimables.inFlight(ends)) {
          println("Entries in flight may still create one:  mallard deliver " + last);
        }
      }
      return collect(found);
    }
  }

  /**
   * Returns the chains that cancel failed messages, each with the longest payload that it answers.
   */
  private Map<RsmId, Integer> cancellingChains() throws IOException {
    Map<RsmId, Integer> chains = new LinkedHashMap<>();
    for (ChainDescriptor chain : bridge.findDescriptors()) {
      Families.of(chain)
          .messages()
          .answeredBytesMax()
          .ifPresent(bytes -> chains.put(chain.id(), bytes));
    }
    return chains;
  }

  private int claimMessage(MessageId id, int answeredBytesMax) throws IOException {
    ChainFile source = bridge.named(id.stream().source());
    try (WritableChains chains = new WritableChains(options.open(bridge.testUserKeystore()))) {
      return collect(List.of(new MessageClaims(chains.open(source)).of(id, answeredBytesMax)));
    }
  }

  private static List<Claimable> all(List<WritableChain> ends, Set<RsmId> cancelling)
      throws IOException {
    List<Claimable> found = new ArrayList<>(Claimables.all(ends));
    for (WritableChain source : ends) {
      for (RsmId destination : cancelling) {
        found.addAll(new MessageClaims(source).list(destination));
      }
    }
    return found;
  }

  /**
   * Claims each refund and releases each delayed payout that can be collected now, prints why the
   * others cannot, and returns the exit code. After a failure it continues with the next item,
   * unless a transaction was sent and remains unconfirmed.
   */
  private int collect(List<Claimable> found) throws IOException {
    int code = ExitCode.OK;
    for (Claimable owed : found) {
      switch (owed) {
        case Claimable.Blocked left -> println(left.why());
        case Claimable.Unknown unknown -> {
          err().println("mallard: " + unknown.why());
          code = ExitCode.FAILED;
        }
        case Claimable.Due due -> {
          try {
            if (options.execute(due.plan()) == TransactionOptions.Result.REFUSED) {
              code = ExitCode.FAILED;
            }
            due.nextSteps().get().forEach(this::println);
          } catch (UnconfirmedException pending) {
            throw pending;
          } catch (IOException failure) {
            err().println("mallard: " + failure.getMessage());
            code = ExitCode.FAILED;
          }
        }
      }
    }
    return code;
  }
}
