package dev.mallard.operations.evm.message;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.message.ClaimState;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * An outgoing message whose failure the destination may have reported by a cancellation instead of
 * a response ([AVM-4]). A cancellation opens a claim on the source, and settling the claim tells
 * the sender of the failure.
 *
 * @param cause the hash of the cancellation, once that has arrived
 * @param isOpen whether the claim waits to be settled
 */
public record CancelledMessage(Sent sent, Optional<Hash32> cause, boolean isOpen) {
  /** Reads a message's claim, and fails if the message or its log does not exist. */
  public static CancelledMessage read(MessageId id, DeployedChain source) throws IOException {
    BigInteger remote = BigInteger.valueOf(id.stream().destination().value());
    if (id.index() > new SentSearch(source, remote).count()) {
      throw new IOException(ClaimText.unsent(id, /* isAccepted= */ false));
    }
    Sent sent = new SentSearch(source, remote).require(id.index());
    Hash32 hash = sent.hash();
    Optional<Hash32> cause =
        source
            .events(source.file().outbox(), Outbox.CLAIMOPENED_EVENT, remote)
            .since(sent.block())
            .newest(log -> OutboxReader.CLAIM_OPENED.decode(log).subject().equals(hash))
            .map(log -> OutboxReader.CLAIM_OPENED.decode(log).cause());
    boolean isOpen =
        cause.isPresent()
            && source.read(source.outboxReader().claims(remote, cause.get())).equals(hash);
    return new CancelledMessage(sent, cause, isOpen);
  }

  /**
   * Returns the state of the claim through which the message's sender learns of a failure, or empty
   * if no claim is open, settled or expected. A claim is expected if the sender has asked for the
   * outcome, and the payload is too long to be repeated in a response.
   */
  public Optional<ClaimState> state(int answeredBytesMax) {
    if (cause.isPresent()) {
      return Optional.of(isOpen ? ClaimState.OPEN : ClaimState.SETTLED);
    }
    OutboxEntry entry = sent.entry();
    boolean wantsOutcome =
        !entry.has(OutboxEntry.SYSTEM) && entry.has(OutboxEntry.RECEIPT | OutboxEntry.REFUND);
    return wantsOutcome && entry.payload().size() > answeredBytesMax
        ? Optional.of(ClaimState.EXPECTED)
        : Optional.empty();
  }
}
