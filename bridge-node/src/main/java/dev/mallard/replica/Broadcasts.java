package dev.mallard.replica;

import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.Journal;
import dev.mallard.store.kv.StoreException;
import dev.mallard.wire.PeerMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Shows local peers what crossed to this replica ([RECV-2]). The source goes on as soon as enough
 * stake holds a bundle; who has much of it may be faster than all others. So what a connection has
 * no room for is sent later, from the disk. On the stream's loop.
 */
final class Broadcasts {
  /** A peer that takes nothing costs a look at the disk each time, and is tried so seldom. */
  private static final int PAUSE_TICKS_MAX = 64;

  private final StreamId stream;
  private final PeerTransport peers;
  private final Journal journal;
  private final Workers workers;
  private final StreamLoop loop;

  private final Map<ReplicaId, Late> late = new HashMap<>();

  /** What a connected peer is still to be shown. */
  private static final class Late {
    private final NavigableSet<Long> sequences = new TreeSet<>();
    private boolean isUnderWay;
    private int pauseTicks = 1;
    private int ticksLeft;

    void onShown(List<Long> shown) {
      shown.forEach(sequences::remove);
      pauseTicks = shown.isEmpty() ? Math.min(2 * pauseTicks, PAUSE_TICKS_MAX) : 1;
      ticksLeft = pauseTicks;
      isUnderWay = false;
    }
  }

  Broadcasts(
      StreamId stream, PeerTransport peers, Journal journal, Workers workers, StreamLoop loop) {
    this.stream = stream;
    this.peers = peers;
    this.journal = journal;
    this.workers = workers;
    this.loop = loop;
  }

  /** A bundle as peers are shown it. */
  static PeerMessage message(CertifiedBundle bundle) {
    return new PeerMessage.BundleMessage(
        new OfferedBundle(bundle.header(), bundle.body(), bundle.proof()), 0, 0);
  }

  /** A bundle that is durable here. */
  void show(CertifiedBundle bundle, List<ReplicaId> localPeers) {
    PeerMessage message = message(bundle);
    for (ReplicaId peer : localPeers) {
      boolean isShown = !late.containsKey(peer) && peers.send(peer, message);
      if (!isShown && peers.isConnected(peer)) {
        late.computeIfAbsent(peer, any -> new Late()).sequences.add(bundle.sequence());
      }
    }
  }

  /** A peer shows a bundle itself: it need not be shown it. */
  void onShownBy(ReplicaId peer, long sequence) {
    Late waiting = late.get(peer);
    if (waiting != null) {
      waiting.sequences.remove(sequence);
    }
  }

  /** Whether every connected peer was shown everything. */
  boolean isDone() {
    return late.isEmpty();
  }

  /**
   * Goes on where there was no room.
   *
   * @param executed what the local chain has executed need not be shown any more; so the window
   *     bounds what waits
   */
  void onTick(long executed) {
    late.values().forEach(waiting -> waiting.sequences.headSet(executed, true).clear());
    late.entrySet()
        .removeIf(
            entry -> entry.getValue().sequences.isEmpty() || !peers.isConnected(entry.getKey()));
    late.forEach((peer, waiting) -> {
      if (!waiting.isUnderWay && --waiting.ticksLeft <= 0) {
        List<Long> sequences = List.copyOf(waiting.sequences);
        waiting.isUnderWay =
            workers.offer(() -> show(peer, sequences), () -> onShown(peer, List.of()));
      }
    });
  }

  /** On a worker. */
  private void show(ReplicaId peer, List<Long> sequences) {
    int shown = 0;
    try {
      while (shown < sequences.size() && isShown(peer, sequences.get(shown))) {
        shown++;
      }
    } catch (StoreException unreadable) {
      shown = sequences.size(); // the peer fetches them, from others too
    }
    onShown(peer, sequences.subList(0, shown));
  }

  private void onShown(ReplicaId peer, List<Long> sequences) {
    loop.post(() -> {
      Late waiting = late.get(peer);
      if (waiting != null) {
        waiting.onShown(sequences);
      }
    });
  }

  /** One that was dropped since then counts. */
  private boolean isShown(ReplicaId peer, long sequence) throws StoreException {
    Optional<CertifiedBundle> bundle = journal.readInbound(stream, sequence);
    return bundle.isEmpty() || peers.send(peer, message(bundle.get()));
  }
}
