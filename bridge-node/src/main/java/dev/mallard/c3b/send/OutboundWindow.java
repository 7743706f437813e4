package dev.mallard.c3b.send;

import dev.mallard.c3b.base.Invariant;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Epoch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Certified bundles beyond the quack frontier ([SEND-2]): those in flight, at most W and B bytes,
 * and behind them those that it has no room for. All in flight are of one epoch: who receives the
 * first one of the next must know whose signatures to expect ([EPOCH-6]).
 */
public final class OutboundWindow {
  private final int bundlesMax;
  private final long bytesMax;
  private final @Nullable OutboundBundle[] flight;
  private final Queue<CertifiedBundle> waiting = new ArrayDeque<>();
  private @Nullable Epoch epoch;
  private long quacked;
  private long last;
  private long flightBytes;
  private long waitingBytes;

  public OutboundWindow(int bundlesMax, long bytesMax, long quacked) {
    this.bundlesMax = bundlesMax;
    this.bytesMax = bytesMax;
    this.flight = new @Nullable OutboundBundle[bundlesMax];
    this.quacked = quacked;
    this.last = quacked;
  }

  /**
   * Takes the next bundle; it is not in flight yet. Whoever reads the chain bounds how many wait.
   */
  public void enqueue(CertifiedBundle bundle) {
    waiting.add(bundle);
    waitingBytes += bundle.body().sizeBytes();
  }

  /**
   * The bundle that may enter flight now, if there is room for it. A bundle larger than B flies
   * alone.
   */
  public @Nullable CertifiedBundle takeAdmissible() {
    CertifiedBundle first = waiting.peek();
    if (first == null || inFlight() >= bundlesMax) {
      return null;
    }
    boolean isFull = flightBytes + first.body().sizeBytes() > bytesMax;
    if (inFlight() > 0 && (isFull || !first.header().epoch().equals(epoch))) {
      return null;
    }
    epoch = first.header().epoch();
    waiting.remove();
    waitingBytes -= first.body().sizeBytes();
    return first;
  }

  /** Puts the admitted bundle in flight. */
  public void add(OutboundBundle bundle) {
    Invariant.check(
        bundle.sequence() == last + 1, () -> "bundle " + bundle.sequence() + " after " + last);
    last = bundle.sequence();
    flight[slot(last)] = bundle;
    flightBytes += bundle.sizeBytes();
  }

  /**
   * Drops everything up to the new frontier, which may lie beyond all that is known here ([GC-1]).
   */
  public void onQuacked(long frontier) {
    for (long k = quacked + 1; k <= Math.min(frontier, last); k++) {
      OutboundBundle bundle = get(k);
      flightBytes -= bundle == null ? 0 : bundle.sizeBytes();
      flight[slot(k)] = null;
    }
    quacked = frontier;
    last = Math.max(last, frontier);
    while (!waiting.isEmpty() && waiting.element().sequence() <= frontier) {
      waitingBytes -= waiting.remove().body().sizeBytes();
    }
  }

  /** The bundle in flight with this number. */
  public @Nullable OutboundBundle get(long sequence) {
    return sequence > quacked && sequence <= last ? flight[slot(sequence)] : null;
  }

  /** What is in flight, in order. */
  public List<CertifiedBundle> flight() {
    return LongStream.rangeClosed(quacked + 1, last)
        .mapToObj(this::get)
        .filter(Objects::nonNull)
        .map(OutboundBundle::bundle)
        .toList();
  }

  /** What the window has no room for, in order. */
  public List<CertifiedBundle> waiting() {
    return List.copyOf(waiting);
  }

  /** The highest number in flight, or the frontier. */
  public long last() {
    return last;
  }

  /** The cumulative quack frontier. */
  public long quacked() {
    return quacked;
  }

  /** Bundles in flight ([SEND-2]). */
  public int inFlight() {
    return (int) (last - quacked);
  }

  /** Payload bytes in flight ([SEND-2]). */
  public long flightBytes() {
    return flightBytes;
  }

  /** Whether more would fit. */
  public boolean isOpen() {
    return inFlight() + waiting.size() < bundlesMax && flightBytes + waitingBytes < bytesMax;
  }

  /** Both windows hold, and bytes are counted right. */
  public void checkInvariants() {
    Invariant.check(
        inFlight() >= 0 && inFlight() <= bundlesMax,
        () -> inFlight() + " bundles in flight of " + bundlesMax);
    Invariant.check(
        flightBytes >= 0 && (flightBytes <= bytesMax || inFlight() == 1),
        () -> flightBytes + " bytes in flight of " + bytesMax);
    Invariant.check(
        inFlight() > 0 || flightBytes == 0, () -> flightBytes + " bytes of no bundle in flight");
  }

  private int slot(long sequence) {
    return (int) (sequence % bundlesMax);
  }
}
