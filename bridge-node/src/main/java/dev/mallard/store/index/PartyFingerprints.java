package dev.mallard.store.index;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Lets a search by recipient skip messages that earlier searches have read and that cannot match.
 * The store has no index by recipient, because that would cost a write for each message. This cache
 * holds a 16-bit fingerprint of each sender and recipient by arrival number, in 2 MiB that the
 * first search allocates ([G-4]). Thread-safe.
 */
final class PartyFingerprints {
  /**
   * The number of cache slots, which exceeds the default capacity of the index. A message whose
   * slot was overwritten is read again.
   */
  private static final int SLOTS = 1 << 17;

  private static final int BITS = 16;
  private static final int MASK = (1 << BITS) - 1;
  private static final int GOLDEN_RATIO = 0x9e3779b1;

  private long[] arrivals = new long[0];
  private long[] fingerprints = new long[0];

  /**
   * Caches the fingerprints of the message with the given arrival number; {@code message} is empty
   * if it was deleted.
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
   * Returns the highest arrival number up to {@code from} whose message is not cached or may
   * involve the account.
   *
   * @param oldest the lowest arrival number to consider, at least 1; the result is below it if
   *     there is no candidate
   */
  synchronized long nextCandidate(Bytes account, long from, long oldest) {
    long wanted = fingerprintOf(account);
    long arrival = from;
    while (arrival >= oldest
        && arrivals.length > 0
        && arrivals[slot(arrival)] == arrival
        && !contains(fingerprints[slot(arrival)], wanted)) {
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

  /** Returns an account's fingerprint. It is never zero, because zero marks an unused position. */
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
