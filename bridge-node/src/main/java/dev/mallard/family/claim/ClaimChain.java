package dev.mallard.family.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.message.MessageReader;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One chain's part in claims and retries. Its plans are valid until it is closed. */
public interface ClaimChain extends AutoCloseable {
  /** Returns the chain's file. */
  ChainDescriptor file();

  /** Returns a reader that is closed with this object. */
  MessageReader messages();

  /** Returns the TokenBridge's waiting payouts. */
  Payouts payouts();

  /** Returns the entries that the Outbox has sent to a chain. */
  EntryLog sentTo(RsmId destination);

  /** Returns whether {@link #sentTo} usually has only recent entries. */
  boolean prunesEntries();

  /**
   * Returns the entries that the Inbox has accepted, if the chain stores them. They can be forged.
   */
  Optional<EntryLog> receivedFrom(RsmId source);

  /** Returns the transfer in an outgoing entry, if this chain's TokenBridge has sent it. */
  Optional<SentTransfer> transferIn(LoggedEntry entry) throws IOException;

  /**
   * Finds a transfer that the payer has sent without its entry, if the TokenBridge keeps records.
   */
  default Optional<SentTransfer> ownTransfer(MessageId id) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the open claims, and the refunds whose answer the Inbox keeps.
   *
   * @param only restricts the result to one transfer, which either chain may have sent
   */
  List<Claimable> claims(Streams streams, Optional<SentTransfer> only) throws IOException;

  /**
   * Returns the claim of an outgoing message whose payload may be too long for an answer ([AVM-4]).
   */
  Claimable messageClaim(MessageId id, int answeredBytesMax) throws IOException;

  /** Returns the hashes of the incoming entries whose cancellation a rate limit has deferred. */
  default Set<Hash32> deferredCancellations(RsmId source) throws IOException {
    return Set.of();
  }

  /** Plans to send the cancellation of an incoming transfer, if that was deferred. */
  default Optional<Claimable> deferredCancellation(SentTransfer transfer) throws IOException {
    return Optional.empty();
  }

  /** Returns the retry of an incoming message that the Inbox keeps after its failure. */
  default Optional<Retry> keptMessage(LoggedEntry message) throws IOException {
    return Optional.empty();
  }

  /** Returns the retry of the response to an outgoing message, if the Inbox keeps one. */
  Optional<Retry> keptResponse(MessageId message, EntryLog incoming) throws IOException;

  @Override
  void close();

  /**
   * The streams between this chain and another.
   *
   * @param cancelsMessages whether the other chain may report a message's failure by a cancellation
   */
  record Streams(RsmId remote, boolean cancelsMessages, EntryLog outgoing, EntryLog incoming) {}
}
