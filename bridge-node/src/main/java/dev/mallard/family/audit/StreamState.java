package dev.mallard.family.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** One chain's ends of a connection's two streams, after one block. */
public interface StreamState {
  /** Returns the stream that leaves this chain. */
  StreamId outgoing();

  /** Returns how far the Outbox has written. */
  StreamPosition sent();

  /** Returns how far the Inbox has accepted. */
  StreamPosition accepted();

  /** Returns the indexes of the accepted entries that are not executed yet ([AVM-3]). */
  List<Long> pending();

  /**
   * Passes sent entries to a reader, newest first, at least until it returns true. Entries of an
   * earlier call may be repeated or left out.
   *
   * @return what is needed to read further, if the entries ended before the reader returned true
   */
  Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException;

  /** Finds the certificate that the Inbox accepted for its newest entry. */
  Lookup<Certified> lastCertificate() throws IOException;

  /**
   * Looks for a reorg of the block from which the destination's last delivery came. The caller must
   * have checked that the destination's entries are genuine.
   */
  Lookup<StreamFault> findReorg(StreamState destination) throws IOException;

  /**
   * The fields of a certificate that identify a bundle.
   *
   * @param epoch the bundle's epoch, or a later one
   */
  record Certified(long epoch, long sequence, Hash32 header) {}
}
