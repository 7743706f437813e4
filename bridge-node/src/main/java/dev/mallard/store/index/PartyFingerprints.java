package dev.mallard.store.index;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A cache that speeds up searches by recipient. The store does not index every message by
 * recipient, because that would cost a write for each message, so these searches scan all messages.
 * For each message that a search has read, the cache keeps 16-bit hashes (fingerprints) of its
 * senders and recipients, so that later searches can skip it if none matches. The cache takes 2
 * MiB, allocated on first use ([G-4]). Thread-safe.
 */
final class PartyFingerprints {
  /**
   * The number of messages that the cache can hold, which is more than the message index keeps by
   * default. If a message is displaced from the cache, the next search reads it from the database.
   */
  private static final int SLOTS = 1 << 17;

  private static final int BITS = 16;
  private static final int MASK = (1 << BITS) - 1;
  private static final int GOLDEN_RATIO = 0x9e3779b1;

  private long[] arrivals = new long[0];
  private long[] fingerprints = new long[0];

  /**
   * Caches hashes of a message's senders and recipients under its arrival number (its position in
   * indexing order). {@code message} is empty if the message was deleted.
   */
  synchronized void put(long arrival, Optional<MessageRecord> message) {
    if (arrivals.length == 0) {
      arrivals = new long[SLOTS];
      fingerprints = new long[SLOTS];
    }
    arrivals[slot(arrival)] = arrival;
    fingerprints[slot(arrival)] = message.map(PartyFingerprints::fingerprintsOf).orElse(0L);
  }

  /**
   * Returns the arrival number (position in indexing order) of the next message that a search for
   * the account must read. It counts down from {@code from}, inclusive, and skips messages whose
   * cached sender and recipient hashes rule out the account.
   *
   * @param oldest the lowest arrival number to consider, at least 1; the result is below it if no
   *     message needs to be read
   */
  synchronized long nextCandidate(Bytes account, long from, long oldest) {
    long wanted = fingerprintOf(account);
    long prefix = fingerprintOf(TransferAccounts.prefix(account));
    long arrival = from;
    while (arrival >= oldest
        && arrivals.length > 0
        && arrivals[slot(arrival)] == arrival
        && !contains(fingerprints[slot(arrival)], wanted)
        && !contains(fingerprints[slot(arrival)], prefix)) {
      arrival--;
    }
    return arrival;
  }

  private static int slot(long arrival) {
    return Math.floorMod(arrival, SLOTS);
  }

  private static long fingerprintsOf(MessageRecord message) {
    long all = 0;
    for (List<Bytes> accounts :
        List.of(MessageParty.senders(message), MessageParty.recipients(message))) {
      for (Bytes account : accounts) {
        all = (all << BITS) | fingerprintOf(account);
      }
    }
    return all;
  }

  /**
   * Returns a 16-bit hash of an account. It is never zero, because a message's hashes are packed
   * into one {@code long}, whose unused bits are zero.
   */
  private static long fingerprintOf(Bytes account) {
    return Math.max(1, (Arrays.hashCode(account.toArrayUnsafe()) * GOLDEN_RATIO) >>> BITS);
  }

  private static boolean contains(long all, long wanted) {
    for (long rest = all; rest != 0; rest >>>= BITS) {
      if ((rest & MASK) == wanted) {
        return true;
      }
    }
    return false;
  }
}
