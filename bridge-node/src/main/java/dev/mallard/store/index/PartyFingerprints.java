package dev.mallard.store.index;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Lets a search by recipient skip messages that earlier searches have read. The store lists no
 * recipients, because that would cost a write for each message. Holds 16 bits of each sender and
 * recipient, by arrival number, in 2 MiB that the first search allocates ([G-4]). Any thread.
 */
final class PartyFingerprints {
  /** More than the index keeps by default. Older arrivals lose their slots and are read again. */
  private static final int SLOTS = 1 << 17;

  private static final int BITS = 16;
  private static final int MASK = (1 << BITS) - 1;
  private static final int GOLDEN_RATIO = 0x9e3779b1;

  private long[] arrivals = new long[0];
  private long[] prints = new long[0];

  /** Notes the message of an arrival number; empty if it was deleted. */
  synchronized void note(long arrival, Optional<MessageRecord> message) {
    if (arrivals.length == 0) {
      arrivals = new long[SLOTS];
      prints = new long[SLOTS];
    }
    arrivals[slot(arrival)] = arrival;
    prints[slot(arrival)] = message.map(PartyFingerprints::printsOf).orElse(0L);
  }

  /**
   * The highest arrival number up to {@code from} that is unknown or may name an account.
   *
   * @param oldest at least 1; the result is lower if there is none
   */
  synchronized long nextCandidate(Bytes account, long from, long oldest) {
    long wanted = printOf(account);
    long arrival = from;
    while (arrival >= oldest
        && arrivals.length > 0
        && arrivals[slot(arrival)] == arrival
        && !contains(prints[slot(arrival)], wanted)) {
      arrival--;
    }
    return arrival;
  }

  private static int slot(long arrival) {
    return Math.floorMod(arrival, SLOTS);
  }

  private static long printsOf(MessageRecord message) {
    long all = 0;
    for (List<Bytes> accounts :
        List.of(MessageParty.senders(message), MessageParty.recipients(message))) {
      for (Bytes account : accounts) {
        all = (all << BITS) | printOf(account);
      }
    }
    return all;
  }

  /** Never zero, which marks an unused place. */
  private static long printOf(Bytes account) {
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
