package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Limits how many bundles beyond the quack frontier this replica attests, so that a backlog waits
 * at the source instead of in the network's queues ([FLOW-1]).
 *
 * <p>The window holds back attestations, not transmissions. A bundle is certified once a quorum's
 * windows admit it, and all senders then treat it alike. So replicas need not agree on a size, and
 * a bundle that is held back never appears lost.
 *
 * <p>The size changes once per round trip, according to the lower quartile of the delays from
 * admission to quack. A queue delays all bundles, whereas faulty replicas delay only those that
 * they carry. Loss is therefore not a signal of congestion.
 */
public final class CongestionWindow {
  private static final long UNKNOWN = -1;

  private static final class Sample {
    private final long admittedAt;
    private long delayMillis = UNKNOWN;
    private boolean isDirect;

    Sample(long admittedAt) {
      this.admittedAt = admittedAt;
    }
  }

  private final FlowLimits limits;
  private final int sizeMax;

  /** The bundles of the current round trip, and those admitted since it began. */
  private final NavigableMap<Long, Sample> samples = new TreeMap<>();

  /** The times at which the bundles that are held back were built, by each batch's last bundle. */
  private final NavigableMap<Long, Long> builtAt = new TreeMap<>();

  private int sizeMin;
  private int size;
  private long built;
  private long admitted;
  private long admittedAt;
  private long quacked;
  private long progressAt;
  private long roundEnd;
  private boolean wasFull;

  /** Creates a window that holds nothing back once it has grown to {@code sizeMax} bundles. */
  public CongestionWindow(FlowLimits limits, int sizeMax) {
    this.limits = limits;
    this.sizeMax = sizeMax;
    this.size = limits.windowInitial();
  }

  /** Keeps the window large enough for every destination replica to have bundles to broadcast. */
  public void onReceivers(int receivers) {
    sizeMin =
        Math.min(sizeMax, Math.max(limits.windowMin(), limits.windowPerReceiver() * receivers));
    resize(size);
  }

  /** Records that all bundles up to {@code sequence} are ready to be attested. */
  public void onBuilt(long sequence, long now) {
    builtAt.putIfAbsent(sequence, now);
    built = Math.max(built, sequence);
  }

  /**
   * Measures the delay of a bundle that has a quack of its own.
   *
   * @param isDirect whether the bundle's acks come to this replica without being requested
   */
  public void onDelivered(long sequence, boolean isDirect, long now) {
    Sample sample = samples.get(sequence);
    if (sample != null && sample.delayMillis == UNKNOWN) {
      sample.delayMillis = now - sample.admittedAt;
      sample.isDirect = isDirect;
      progressAt = now;
    }
  }

  /**
   * Moves the window to the quack frontier, and returns whether it has admitted more bundles.
   * Bundles that peers have certified are always admitted.
   */
  public boolean advance(long frontier, long certified, long now) {
    if (frontier > quacked) {
      samples
          .subMap(quacked, false, frontier, true)
          .keySet()
          .forEach(k -> onDelivered(k, false, now));
      quacked = frontier;
    }
    boolean isRoundOver = quacked >= roundEnd;
    if (isRoundOver && !samples.isEmpty()) {
      Collection<Sample> round = samples.headMap(quacked, true).values();
      adapt(round);
      round.clear();
    }
    long before = admitted;
    if (admitted <= quacked) {
      progressAt = now;
    }
    long edge = size == sizeMax ? built : Math.max(quacked + size, certified);
    admitted = Math.min(built, Math.max(edge, overdue(now)));
    for (long k = Math.max(before, quacked) + 1; k <= admitted; k++) {
      samples.put(k, new Sample(now));
      admittedAt = now;
    }
    if (isRoundOver) {
      roundEnd = admitted;
      wasFull = false;
    }
    wasFull |= built > admitted;
    return admitted > before;
  }

  /**
   * Returns the last bundle to admit even if the window is full. Any account can deliver a
   * certified bundle, so the destination's nodes must not be able to prevent certificates
   * ([FLOW-2]).
   */
  private long overdue(long now) {
    long last = now - admittedAt >= limits.probeMillis() ? admitted + 1 : admitted;
    while (!builtAt.isEmpty()
        && (builtAt.firstKey() <= admitted
            || now - builtAt.firstEntry().getValue() >= limits.holdMillisMax())) {
      last = Math.max(last, builtAt.pollFirstEntry().getKey());
    }
    return now - progressAt >= limits.stallMillis() ? built : last;
  }

  /**
   * Resizes the window after a round trip. Direct samples are also ranked separately, because the
   * others include the wait for earlier bundles that were lost.
   */
  private void adapt(Collection<Sample> round) {
    int bundles = round.size();
    if (2 * bundles < sizeMin) {
      return;
    }
    long delay =
        Math.min(
            lowerQuartile(round.stream()),
            lowerQuartile(round.stream().filter(sample -> sample.isDirect)));
    if (delay <= limits.targetMillis() && wasFull) {
      resize(Math.max(size, 2L * Math.min(size, bundles)));
    } else if (delay / 2 > limits.targetMillis()) {
      resize(2L * Math.min(size, bundles) / 3);
    }
  }

  private static long lowerQuartile(Stream<Sample> round) {
    long[] delays = round.mapToLong(sample -> sample.delayMillis).sorted().toArray();
    return delays.length == 0 ? Long.MAX_VALUE : delays[(delays.length - 1) / 4];
  }

  private void resize(long bundles) {
    size = Math.clamp(bundles, sizeMin, sizeMax);
  }

  /** Returns the window's size in bundles. */
  public int size() {
    return size;
  }

  /** Returns the last bundle that this replica may attest. */
  public long admitted() {
    return admitted;
  }
}
