package dev.mallard.store.index;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * What this node knows of one message; for people and programs that ask, never for safety.
 *
 * @param sequence the bundle that carries it; 0 before its block is final
 * @param epoch whose validators certify that bundle; 0 before its block is final
 * @param transfer the tokens that it brings, if it is a TokenBridge's
 */
public record MessageRecord(
    StreamId stream,
    long index,
    long sequence,
    long epoch,
    Bytes sender,
    Bytes recipient,
    int flags,
    long deadlineSeconds,
    int payloadBytes,
    Optional<TokenTransfer> transfer,
    Optional<Hash32> sourceTransaction,
    MessageOutcome fate) {

  /** The same, of which more is known. */
  MessageRecord with(Optional<Hash32> sent, MessageOutcome became) {
    return new MessageRecord(
        stream,
        index,
        sequence,
        epoch,
        sender,
        recipient,
        flags,
        deadlineSeconds,
        payloadBytes,
        transfer,
        sent,
        became);
  }

  /** How people name it: stream and index, as in {@code 31337-31338-7}. */
  public String id() {
    return stream + "-" + index;
  }

  /** Whether any of these flags was given. */
  public boolean has(int anyFlag) {
    return (flags & anyFlag) != 0;
  }

  /** Whether its sender hears what became of it ([DLV-4]); of one under way, if it fails. */
  public boolean isAnswered() {
    return has(fate.isExecuted() ? OutboxEntry.RECEIPT : OutboxEntry.RECEIPT | OutboxEntry.REFUND);
  }

  /** Whether it may yet be executed though it has failed. */
  public boolean mayRunAgain() {
    return has(OutboxEntry.KEEP) && fate.outcome().equals(Optional.of(Outcome.FAILED));
  }

  /** The chain on which its tokens wait now: an arrival at the destination, a refund at home. */
  public Optional<RsmId> waitsAt() {
    return fate.delay().filter(TransferDelay::isOpen).isEmpty()
        ? Optional.empty()
        : fate.outcome().map(o -> fate.isExecuted() ? stream.destination() : stream.source());
  }
}
