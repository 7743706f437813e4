package dev.mallard.operations.flow.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Chooses what to retry for a message: the message on its destination, or its response on the
 * source.
 */
public record MessageRetry(ClaimChains chains, MessageId id) {
  /**
   * Returns the retry, or empty if the message has its outcome, and neither Inbox has stored
   * anything for a retry.
   *
   * @throws IOException with the reason, if no retry is possible
   */
  public Optional<Plan> plan() throws IOException {
    Deployment destination = chains.get(id.stream().destination());
    chains.requireSent(id);
    if (keepsNoMessages()) {
      Optional<Retry> response = response();
      return response.isEmpty() ? Optional.empty() : Optional.of(response.get().orThrow());
    }
    if (id.index() > chains.received(id.stream()).accepted().count()) {
      throw undelivered();
    }
    LoggedEntry sent = chains.log(id.stream()).at(id.index());
    // The destination needs only this entry, so it need not search for it again.
    EntryLog known = (_, match) -> Optional.of(sent).filter(match);
    Optional<Retry> message = chains.planner(destination.id()).inbox().retry(id, known);
    if (message.isPresent() && message.get().obstacle().isEmpty()) {
      return Optional.of(message.get().plan());
    }
    Optional<Retry> kept =
        response()
            .filter(response -> message.isEmpty() || response.obstacle().isEmpty())
            .or(() -> message);
    if (kept.isPresent()) {
      return Optional.of(kept.get().orThrow());
    }
    requireExecuted(sent, destination);
    return Optional.empty();
  }

  /**
   * Returns the text that tells the user why there is nothing to retry, for when {@link #plan} has
   * returned empty.
   */
  public String describeNoRetry() {
    return keepsNoMessages()
        ? (chains.file(id.stream().source()).title() + " keeps no response to " + id)
            + (": there is nothing to retry. For its outcome:  mallard message " + id)
        : "Message " + id + " was executed: there is nothing to retry.";
  }

  /**
   * Returns whether the destination stores no failed messages for a retry. An Inbox that executes
   * messages after accepting them instead tries a message again for a limited time ([AVM-4]).
   */
  private boolean keepsNoMessages() {
    return chains.traits(id.stream().destination()).deferredExecution().isPresent();
  }

  private Optional<Retry> response() throws IOException {
    return chains
        .planner(id.stream().source())
        .inbox()
        .retry(id, chains.log(id.stream().reverse()));
  }

  private IOException undelivered() {
    return new IOException(
        "message " + id + " has not been delivered: wait, or run `mallard deliver " + id + "`");
  }

  private void requireExecuted(LoggedEntry sent, Deployment destination) throws IOException {
    Arrival arrival =
        destination.history().arrival(id, Optional.empty()).found().orElseThrow(this::undelivered);
    if (arrival.outcome() != Outcome.EXECUTED) {
      boolean isTransfer =
          chains.get(id.stream().source()).tokenBridge().transferIn(sent).isPresent();
      throw new IOException(
          ("message " + id)
              + (arrival.outcome() == Outcome.FAILED
                  ? " failed (" + arrival.reason() + ")"
                  : " expired")
              + ", and the Inbox has not kept it: "
              + (isTransfer ? "a transfer is refunded instead" : "its sender must send it again"));
    }
    Optional<BridgeAddress> gateway = destination.file().gateway();
    if (gateway.isPresent()
        && Bytes.wrap(gateway.get().toBytes()).equals(sent.entry().recipient())) {
      throw new IOException(
          ("message " + id + " has reached the ERC-7786 gateway, which stores its own failures:")
              + (" use `mallard gateway retry " + id + "`"));
    }
  }
}
