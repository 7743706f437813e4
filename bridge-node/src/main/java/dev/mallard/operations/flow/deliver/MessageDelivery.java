package dev.mallard.operations.flow.deliver;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks whether a user should deliver a message, and describes its outcome afterwards.
 *
 * @param source the file of the message's source chain, if it is known
 * @param progress the delivery in which the plan records its results
 * @param wasDone whether the message had its outcome before this command
 */
public record MessageDelivery(
    Chains chains,
    Optional<ChainDescriptor> source,
    Deployment destination,
    SelfDelivery progress,
    List<ForgeryCheck.Doubt> doubts,
    boolean wasDone) {
  /** Reads the message's state, and warns if one of its chains' streams may be forged. */
  public static MessageDelivery check(
      Chains chains,
      List<ChainDescriptor> files,
      Deployment destination,
      SelfDelivery progress,
      Consumer<String> warnings)
      throws IOException {
    MessageId id = progress.target();
    var doubts = new ForgeryCheck(chains, files).about(id);
    doubts.forEach(doubt -> warnings.accept(doubt.text()));
    return new MessageDelivery(
        chains,
        ChainDescriptor.find(files, id.stream().source()),
        destination,
        progress,
        doubts,
        destination.inbox().isSettledUpTo(id));
  }

  /** Fails if the source chain shows that the message does not exist. */
  public void requireSent() throws IOException {
    MessageId id = progress.target();
    if (source.isPresent() && isUnsent(id, source.get())) {
      long accepted = destination.inbox().stream(id.stream().source()).accepted().count();
      throw new IOException(ClaimText.unsent(id, id.index() <= accepted));
    }
  }

  /** Returns the lines about the delivered message, and warns of entries that stay pending. */
  public List<String> describe(Consumer<String> warnings) throws IOException {
    MessageId id = progress.target();
    progress.leftPending().forEach(warnings);
    ForgeryCheck.requireKnownOutcome(id, doubts);

    String outcome = source.map(_ -> outcome(id, destination)).orElse("");
    List<String> lines = new ArrayList<>();
    lines.add("message " + id + (wasDone ? " was already delivered" : " is delivered") + outcome);
    progress
        .reply()
        .ifPresent(reply ->
            lines.add(
                "Receipts and refunds return automatically, or with:  mallard deliver " + reply));
    return lines;
  }

  /**
   * Returns whether the source chain shows that the message has not been sent. Returns false if it
   * cannot be read, so that an unreachable source chain does not prevent the delivery: the bundles
   * come from bridge nodes.
   */
  private boolean isUnsent(MessageId id, ChainDescriptor source) {
    try {
      return chains.openUnchecked(source).outbox().stream(id.stream().destination()).count()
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
