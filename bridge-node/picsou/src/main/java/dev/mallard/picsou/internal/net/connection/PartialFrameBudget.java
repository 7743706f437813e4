package dev.mallard.picsou.internal.net.connection;

import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.stake.ReplicaId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the memory of partly received frames across all connections ([G-4]). A large frame
 * reserves its whole length before it is buffered, or waits for its turn. A frame with a
 * reservation never needs more, so frames cannot deadlock.
 *
 * <p>Turns follow virtual clock scheduling: each MiB that a peer holds for a second advances its
 * clock by a second, and its frames queue as if they arrived at that clock's time. Peers that use
 * little memory therefore overtake those that use much.
 *
 * <p>A peer that delays its frame on purpose looks like one on a slow link. So all peers that have
 * kept others waiting count as slow, and together they must leave room for one maximum frame. While
 * frames wait, reservations also expire: see {@link #onSweep}. Thread-safe.
 *
 * <p>These rules bound the delay that peers can cause by sending their frames slowly. They can hold
 * another peer's frame back beyond its turn for about 30 s, plus 6 s for each 20 MiB queued before
 * it. After that they count as slow. A frame of a slow peer can wait about 30 s for each 16 MiB
 * that is reserved or queued before it. Peers that release their memory within a second never count
 * as slow, and add up to a second for each 20 MiB queued ahead.
 */
public final class PartialFrameBudget {
  /** Frames up to this size need no reservation, so that acks pass while bundles wait. */
  static final int UNRESERVED_BYTES_MAX = 16 << 10;

  /** A peer is slow if it held a reservation for longer, and a frame was waiting at the end. */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long SLOW_EXPIRY_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final int STALLS_PER_FRAME_TIMEOUT = 6;

  /** The memory that a peer can hold on average without losing its place in the queue. */
  private static final double FAIR_SHARE_BYTES = 1 << 20;

  /** Limits how long a frame can be overtaken. It is the cost of holding 4 MiB for 30 s. */
  private static final long CLOCK_LEAD_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

  /** A connection. Its methods are called under the budget's lock, and must only schedule work. */
  interface Receiver {
    void resumeSoon();

    void closeSoon(String reason);
  }

  private record Frame(ReplicaId peer, int bytes, boolean isSlow, long sinceNanos) {}

  private final long bytesMax;
  private final long slowBytesMax;
  private final long timeoutNanos;
  private final long stallNanos;
  private final Map<Receiver, Frame> reserved = new LinkedHashMap<>();
  private final Map<Receiver, Frame> waiting = new LinkedHashMap<>();
  private final Map<ReplicaId, Long> slowSinceNanos = new HashMap<>();
  private final Map<Receiver, ReplicaId> visits = new HashMap<>();
  private final Map<ReplicaId, Long> clockNanos = new HashMap<>();
  private long bytes;
  private long slowBytes;

  public PartialFrameBudget(NetLimits limits) {
    int frameBytesMax = limits.wire().frameBytesMax();
    bytesMax = limits.inbound().totalBytesMax();
    slowBytesMax = Math.max(frameBytesMax, bytesMax - frameBytesMax);
    timeoutNanos = TimeUnit.MILLISECONDS.toNanos(limits.deadlines().partialFrameMillis());
    stallNanos = timeoutNanos / STALLS_PER_FRAME_TIMEOUT;
  }

  /**
   * Requests memory for a receiver's frame. If the result is false, the receiver waits until it is
   * resumed. Either way, it must call {@link #release} before its next request.
   */
  synchronized boolean reserve(Receiver receiver, ReplicaId peer, int frameBytes, long nowNanos) {
    Frame frame = new Frame(peer, frameBytes, slowSinceNanos.containsKey(peer), nowNanos);
    if (waiting.isEmpty() && !exceedsSlowShare(frame) && bytes + frameBytes <= bytesMax) {
      grant(receiver, frame);
      return true;
    }
    waiting.put(receiver, frame);
    admit(nowNanos);
    return isReserved(receiver);
  }

  /** Records a peer's discovery connection until {@link #release}, unless it already has one. */
  synchronized boolean tryAddVisit(Receiver receiver, ReplicaId peer) {
    if (visits.containsValue(peer)) {
      return false;
    }
    visits.put(receiver, peer);
    return true;
  }

  synchronized boolean isReserved(Receiver receiver) {
    return reserved.containsKey(receiver);
  }

  synchronized boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /** Returns whether a receiver that has had no data for this long must give up its reservation. */
  synchronized boolean isStalled(Receiver receiver, long silentNanos) {
    return silentNanos > stallNanos && hasWaiting() && isReserved(receiver);
  }

  /** Ends a receiver's reservation or its wait, if it has either. */
  synchronized void release(Receiver receiver, long nowNanos) {
    visits.remove(receiver);
    waiting.remove(receiver);
    Frame frame = reserved.remove(receiver);
    if (frame != null) {
      advanceClock(frame, nowNanos);
      bytes -= frame.bytes;
      slowBytes -= frame.isSlow ? frame.bytes : 0;
      if (hasWaiting() && nowNanos - frame.sinceNanos > SLOW_NANOS) {
        slowSinceNanos.put(frame.peer, nowNanos);
      }
    }
    admit(nowNanos);
  }

  /**
   * Closes the connections whose reservations have expired, oldest first, while frames wait. Pauses
   * do not extend a reservation, because a peer can cause them by exceeding its rate limit.
   */
  synchronized void onSweep(long nowNanos) {
    if (!hasWaiting()) {
      clockNanos.values().removeIf(clock -> clock - nowNanos < 0);
    }
    slowSinceNanos.values().removeIf(since -> nowNanos - since > SLOW_EXPIRY_NANOS);
    for (Map.Entry<Receiver, Frame> oldest : List.copyOf(reserved.entrySet())) {
      if (!hasWaiting() || nowNanos - oldest.getValue().sinceNanos <= expiryNanos(nowNanos)) {
        return;
      }
      oldest.getKey().closeSoon("a frame took too long while other peers waited for memory");
      release(oldest.getKey(), nowNanos);
    }
  }

  /**
   * Returns how long a reservation lasts, which is less once a frame has waited for a whole timeout
   * beyond its turn. Waiting slow peers do not shorten it, or they could keep each other from ever
   * finishing a frame.
   */
  private long expiryNanos(long nowNanos) {
    boolean isOverdue =
        waiting.values().stream()
            .anyMatch(frame -> !frame.isSlow && nowNanos - turnNanos(frame) > timeoutNanos);
    return isOverdue ? stallNanos : timeoutNanos;
  }

  /** Admits waiting frames in turn. Slow peers lose theirs only while their share is full. */
  private void admit(long nowNanos) {
    boolean isSlowShareFull = false;
    List<Map.Entry<Receiver, Frame>> queue = new ArrayList<>(waiting.entrySet());
    queue.sort(Comparator.comparingLong(entry -> turnNanos(entry.getValue()) - nowNanos));

    for (Map.Entry<Receiver, Frame> next : queue) {

      Frame frame = next.getValue();
      isSlowShareFull |= exceedsSlowShare(frame);
      if (frame.isSlow && isSlowShareFull) {
        continue;
      }
      if (bytes + frame.bytes > bytesMax) {
        return;
      }
      Receiver receiver = next.getKey();
      waiting.remove(receiver);
      grant(receiver, new Frame(frame.peer, frame.bytes, frame.isSlow, nowNanos));
      receiver.resumeSoon();
    }
  }

  /** Returns the later of a frame's start and its peer's virtual clock. */
  private long turnNanos(Frame frame) {
    long clock = clockNanos.getOrDefault(frame.peer, frame.sinceNanos);
    return frame.sinceNanos + Math.max(0, clock - frame.sinceNanos);
  }

  /** Charges a peer for a finished reservation, unless memory is plentiful. */
  private void advanceClock(Frame frame, long nowNanos) {
    if (hasWaiting()) {
      long costNanos = (long) ((nowNanos - frame.sinceNanos) * (frame.bytes / FAIR_SHARE_BYTES));
      long leadNanos = turnNanos(frame) + costNanos - nowNanos;
      clockNanos.put(frame.peer, nowNanos + Math.min(leadNanos, CLOCK_LEAD_NANOS_MAX));
    }
  }

  private boolean exceedsSlowShare(Frame frame) {
    return frame.isSlow && slowBytes + frame.bytes > slowBytesMax;
  }

  private void grant(Receiver receiver, Frame frame) {
    reserved.put(receiver, frame);
    bytes += frame.bytes;
    slowBytes += frame.isSlow ? frame.bytes : 0;
  }
}
