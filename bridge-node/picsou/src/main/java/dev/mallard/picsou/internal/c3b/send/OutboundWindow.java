package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.base.Invariant;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Epoch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The send window: the certified bundles that have no cumulative quack yet ([SEND-2]). At most
 * {@code bundlesMax} bundles and {@code bytesMax} bytes are in flight, and later bundles wait in a
 * queue. A bundle that exceeds {@code bytesMax} by itself is sent alone. All bundles in flight
 * belong to one epoch, because a receiver must know the next validator set before it gets a bundle
 * signed by that set ([EPOCH-6]).
 */
public final class OutboundWindow {
  private final int bundlesMax;
  private final long bytesMax;
  private final @Nullable OutboundBundle[] inFlightBundles;
  private final Queue<CertifiedBundle> waiting = new ArrayDeque<>();
  private @Nullable Epoch epoch;
  private long quacked;
  private long last;
  private long inFlightBytes;
  private long waitingBytes;

  public OutboundWindow(int bundlesMax, long bytesMax, long quacked) {
    this.bundlesMax = bundlesMax;
    this.bytesMax = bytesMax;
    this.inFlightBundles = new @Nullable OutboundBundle[bundlesMax];
    this.quacked = quacked;
    this.last = quacked;
  }

  /**
   * Queues the next bundle without putting it in flight. The queue is unbounded, so the code that
   * reads bundles from the chain must apply backpressure.
   */
  public void enqueue(CertifiedBundle bundle) {
    waiting.add(bundle);
    waitingBytes += bundle.body().sizeBytes();
  }

  /**
   * Removes and returns the next queued bundle if it may be put in flight now, or returns null. A
   * bundle that starts a new epoch, or would exceed the limit on bytes in flight, is returned only
   * when no other bundle is in flight.
   */
  public @Nullable CertifiedBundle takeAdmissible() {
    CertifiedBundle first = waiting.peek();
    if (first == null || inFlight() >= bundlesMax) {
      return null;
    }
    boolean isFull = inFlightBytes + first.body().sizeBytes() > bytesMax;
    if (inFlight() > 0 && (isFull || !first.header().epoch().equals(epoch))) {
      return null;
    }
    epoch = first.header().epoch();
    waiting.remove();
    waitingBytes -= first.body().sizeBytes();
    return first;
  }

  /** Puts in flight the bundle that {@code takeAdmissible} returned. */
  public void add(OutboundBundle bundle) {
    Invariant.check(
        bundle.sequence() == last + 1, () -> "bundle " + bundle.sequence() + " after " + last);
    last = bundle.sequence();
    inFlightBundles[slot(last)] = bundle;
    inFlightBytes += bundle.sizeBytes();
  }

  /**
   * Drops all bundles up to {@code frontier}, which are now quacked. The number may be beyond the
   * last bundle that this replica knows ([GC-1]).
   */
  public void onQuacked(long frontier) {
    for (long k = quacked + 1; k <= Math.min(frontier, last); k++) {
      OutboundBundle bundle = get(k);
      inFlightBytes -= bundle == null ? 0 : bundle.sizeBytes();
      inFlightBundles[slot(k)] = null;
    }
    quacked = frontier;
    last = Math.max(last, frontier);
    while (!waiting.isEmpty() && waiting.element().sequence() <= frontier) {
      waitingBytes -= waiting.remove().body().sizeBytes();
    }
  }

  /** Returns the bundle in flight with the given sequence number, or null if there is none. */
  public @Nullable OutboundBundle get(long sequence) {
    return sequence > quacked && sequence <= last ? inFlightBundles[slot(sequence)] : null;
  }

  /** Returns the bundles in flight, in sequence order. */
  public List<CertifiedBundle> inFlightBundles() {
    return LongStream.rangeClosed(quacked + 1, last)
        .mapToObj(this::get)
        .filter(Objects::nonNull)
        .map(OutboundBundle::bundle)
        .toList();
  }

  /** Returns the queued bundles that have not been admitted yet, in sequence order. */
  public List<CertifiedBundle> waiting() {
    return List.copyOf(waiting);
  }

  /**
   * Returns the highest sequence number in flight, or {@link #quacked()} if no bundle is in flight.
   */
  public long last() {
    return last;
  }

  /** Returns the number up to which all bundles are quacked. */
  public long quacked() {
    return quacked;
  }

  /** Returns the number of bundles in flight ([SEND-2]). */
  public int inFlight() {
    return (int) (last - quacked);
  }

  /** Returns the number of payload bytes in flight ([SEND-2]). */
  public long inFlightBytes() {
    return inFlightBytes;
  }

  /** Returns whether the window has capacity for more bundles, counting the queued ones. */
  public boolean isOpen() {
    return inFlight() + waiting.size() < bundlesMax && inFlightBytes + waitingBytes < bytesMax;
  }

  /** Checks that the bundle and byte limits hold, and that the byte count is consistent. */
  public void checkInvariants() {
    Invariant.check(
        inFlight() >= 0 && inFlight() <= bundlesMax,
        () -> inFlight() + " bundles in flight of " + bundlesMax);
    Invariant.check(
        inFlightBytes >= 0 && (inFlightBytes <= bytesMax || inFlight() == 1),
        () -> inFlightBytes + " bytes in flight of " + bytesMax);
    Invariant.check(
        inFlight() > 0 || inFlightBytes == 0,
        () -> inFlightBytes + " bytes of no bundle in flight");
  }

  private int slot(long sequence) {
    return (int) (sequence % bundlesMax);
  }
}
