package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.InboxPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.send.Execution;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard deliver} command, with which any account delivers a message without the
 * destination's validators.
 */
@Command(
    name = "deliver",
    description = {
      "Deliver a message and all earlier ones from your own account, without the destination's"
          + " validators.",
      "Any node of either chain supplies the certified bundles; the Inbox verifies them."
    })
public final class DeliverCommand extends BaseCommand {

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private NodeUrlOptions nodeOptions = new NodeUrlOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    MessageId id = messageId(text);
    ChainDescriptor destination = bridge.descriptor(id.stream().destination());
    List<NodeApi> nodes = nodeOptions.nodes(bridge.folder());
    AccountKey payer = options.openAccount(bridge.testUserKeystore());
    Deployment chain = openChains().open(destination);
    var _ = chain.family().requireAccountOf(payer);
    InboxPlanner planner = chain.as(payer).inbox();
    SelfDelivery delivery = new SelfDelivery(id, nodes);
    Optional<ChainDescriptor> source =
        ChainDescriptor.find(bridge.findDescriptors(), id.stream().source());
    var doubts = new ForgeryCheck(openChains(), bridge.findDescriptors()).about(id);
    doubts.forEach(doubt -> warn(doubt.text()));
    boolean wasDone = chain.inbox().isSettledUpTo(id);
    if (!wasDone) {
      if (source.isPresent() && isUnsent(id, source.get())) {
        long accepted = chain.inbox().stream(id.stream().source()).accepted().count();
        throw new IOException(ClaimText.unsent(id, id.index() <= accepted));
      }
      if (nodes.isEmpty()) {
        throw new IOException("name a node of either chain with --node URL");
      }
      Execution end = options.executor().execute(planner.deliver(delivery));
      if (!end.isDone()) {
        return ExitCode.of(end);
      }
    }
    delivery.leftPending().forEach(this::warn);
    ForgeryCheck.requireKnownOutcome(id, doubts);
    String outcome = source.map(_ -> outcome(id, chain)).orElse("");
    println("message " + id + (wasDone ? " was already delivered" : " is delivered") + outcome);
    delivery
        .reply()
        .ifPresent(reply ->
            println(
                "Receipts and refunds return automatically, or with:  mallard deliver " + reply));
    return ExitCode.OK;
  }

  /**
   * Returns whether the source chain shows that the message has not been sent. Returns false if it
   * cannot be read, so that an unreachable source chain does not prevent the delivery: the bundles
   * come from bridge nodes.
   */
  private boolean isUnsent(MessageId id, ChainDescriptor source) {
    try {
      return openChains().openUnchecked(source).outbox().stream(id.stream().destination()).count()
          < id.index();
    } catch (IOException unreachable) {
      return false;
    }
  }

  private static String outcome(MessageId id, Deployment destination) {
    try {
      return destination
          .history()
          .arrival(id, Optional.empty())
          .found()
          .map(arrival ->
              ": "
                  + arrival.outcome().name().toLowerCase(Locale.ROOT)
                  + (arrival.reason().isEmpty() ? "" : " (" + arrival.reason() + ")"))
          .orElse("");
    } catch (IOException unreachable) {
      return "; its outcome is unknown, because " + unreachable.getMessage();
    }
  }
}
