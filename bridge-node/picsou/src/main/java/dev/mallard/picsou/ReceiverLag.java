package dev.mallard.picsou;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Tells a sender to wait for receivers that would soon be unable to catch up ([LOG-2]). A quack
 * needs only some receivers, and replicas retain only the newest entries for the others.
 * Thread-safe.
 */
final class ReceiverLag {
  /** How long a sender waits for a receiver whose ack does not advance. */
  static final long STALL_TIMEOUT_MILLIS = 10_000;

  static final int RETAINED_ENTRIES = C3bParameters.HELD_AHEAD_MAX;

  private final long retainedBytes;

  /** For each retained index and the one before them, the bytes transmitted up to that index. */
  private final long[] bytesUpTo = new long[RETAINED_ENTRIES + 1];

  private Map<ReplicaId, Stall> stalls = Map.of();
  private long transmitted;

  /** A receiver's ack, and the time at which the receiver was first seen to lag with it. */
  private record Stall(long ack, long sinceMillis) {}

  /**
   * Starts after the entry {@code transmitted}.
   *
   * @param retainedBytes the total size of the newest entries that a receiver can still fetch
   */
  ReceiverLag(long transmitted, long retainedBytes) {
    this.transmitted = transmitted;
    this.retainedBytes = retainedBytes;
  }

  synchronized void onTransmitted(int bytes) {
    long total = bytesUpTo[slot(transmitted)] + bytes;
    transmitted++;
    bytesUpTo[slot(transmitted)] = total;
  }

  /**
   * Returns the receivers for which the next entry must wait. They have more than the Byzantine
   * stake, so that Byzantine receivers alone cannot slow the stream.
   *
   * @param acks returns a receiver's last cumulative ack, or empty if it is not connected
   */
  synchronized List<ReplicaId> awaited(
      StakeTable receivers, Function<ReplicaId, OptionalLong> acks, long nowMillis) {
    Map<ReplicaId, Stall> current = new HashMap<>();
    List<ReplicaId> awaited = new ArrayList<>();
    StakeTally stake = new StakeTally(receivers);
    for (int i = 0; i < receivers.size(); i++) {
      ReplicaId receiver = receivers.replica(i);
      OptionalLong ack = acks.apply(receiver);
      if (ack.isPresent() && isNearLimit(ack.getAsLong())) {
        Stall stall = stalls.get(receiver);
        if (stall == null || stall.ack() < ack.getAsLong()) {
          stall = new Stall(ack.getAsLong(), nowMillis);
        }
        current.put(receiver, stall);
        if (nowMillis - stall.sinceMillis() < STALL_TIMEOUT_MILLIS) {
          awaited.add(receiver);
          stake.add(i);
        }
      }
    }
    stalls = current;
    return !awaited.isEmpty() && new Quorum(receivers).isComplaint(stake.stake())
        ? awaited
        : List.of();
  }

  /**
   * Returns whether the entries after an ack fill 5/8 of what is retained. The rest exceeds a send
   * window, which a sender may fill while it reaches no receiver. A receiver that is beyond all of
   * it must catch up through its own cluster, so waiting would not help.
   */
  private boolean isNearLimit(long ack) {
    if (ack < Math.max(0, transmitted - RETAINED_ENTRIES) || ack >= transmitted) {
      return false;
    }
    long bytes = bytesUpTo[slot(transmitted)] - bytesUpTo[slot(ack)];
    return bytes <= retainedBytes
        && (bytes >= retainedBytes / 8 * 5 || transmitted - ack >= RETAINED_ENTRIES / 8 * 5);
  }

  private int slot(long index) {
    return (int) (index % bytesUpTo.length);
  }
}
