package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.internal.Backoff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Broadcasts bundles received from the source to local peers ([RECV-2]). The source sends more as
 * soon as a bundle is quacked, so a replica with enough stake to form quacks alone may receive
 * bundles faster than its peers can accept them. A bundle that does not fit into a peer's send
 * queue is therefore read from disk and sent later. Confined to the stream's event loop.
 */
public final class Broadcasts {
  /** The maximum back-off for a peer that accepts no bundles. Each attempt costs a disk read. */
  private static final int BACKOFF_TICKS_MAX = 64;

  private final StreamId stream;
  private final PeerTransport peers;
  private final Journal journal;
  private final Workers workers;
  private final StreamLoop loop;

  private final Map<ReplicaId, Backlog> backlogs = new HashMap<>();

  /**
   * The bundles that remain to be sent to one connected peer, and the back-off for retrying them.
   */
  private static final class Backlog {
    private final NavigableSet<Long> sequences = new TreeSet<>();
    private boolean isInFlight;
    private int backoffTicks = 1;
    private int ticksLeft;

    void onSent(List<Long> sent) {
      sent.forEach(sequences::remove);
      backoffTicks = sent.isEmpty() ? Backoff.next(backoffTicks, BACKOFF_TICKS_MAX) : 1;
      ticksLeft = backoffTicks;
      isInFlight = false;
    }
  }

  public Broadcasts(
      StreamId stream, PeerTransport peers, Journal journal, Workers workers, StreamLoop loop) {
    this.stream = stream;
    this.peers = peers;
    this.journal = journal;
    this.workers = workers;
    this.loop = loop;
  }

  /** Returns the message that carries a bundle to a local peer. */
  static PeerMessage message(CertifiedBundle bundle) {
    return new PeerMessage.BundleMessage(
        new OfferedBundle(bundle.header(), bundle.body(), bundle.proof()), 0, 0);
  }

  /**
   * Sends a locally durable bundle to the given peers. For a connected peer that already has a
   * backlog or whose send queue is full, adds it to the backlog instead.
   */
  public void send(CertifiedBundle bundle, List<ReplicaId> localPeers) {
    PeerMessage message = message(bundle);
    for (ReplicaId peer : localPeers) {
      boolean isSent = !backlogs.containsKey(peer) && peers.send(peer, message);
      if (!isSent && peers.isConnected(peer)) {
        backlogs.computeIfAbsent(peer, any -> new Backlog()).sequences.add(bundle.sequence());
      }
    }
  }

  /** Removes a bundle from a peer's backlog, because the peer has sent that bundle itself. */
  public void onReceivedFrom(ReplicaId peer, long sequence) {
    Backlog backlog = backlogs.get(peer);
    if (backlog != null) {
      backlog.sequences.remove(sequence);
    }
  }

  /** Returns whether no peer has a backlog. */
  public boolean isDone() {
    return backlogs.isEmpty();
  }

  /**
   * Tries again to send each local peer the bundles that did not fit into its send queue, if that
   * peer's back-off has expired.
   *
   * @param obsolete the last bundle that no peer needs any more; bundles up to it are no longer
   *     sent, which bounds each peer's backlog
   */
  public void onTick(long obsolete) {
    backlogs.values().forEach(backlog -> backlog.sequences.headSet(obsolete, true).clear());
    backlogs
        .entrySet()
        .removeIf(
            entry -> entry.getValue().sequences.isEmpty() || !peers.isConnected(entry.getKey()));
    backlogs.forEach((peer, waiting) -> {
      if (!waiting.isInFlight && --waiting.ticksLeft <= 0) {
        drain(peer, waiting);
      }
    });
  }

  private void drain(ReplicaId peer, Backlog backlog) {
    List<Long> sequences = List.copyOf(backlog.sequences);
    backlog.isInFlight =
        workers.offer(
            () -> send(peer, backlog, sequences), () -> postSent(peer, backlog, List.of(), false));
  }

  /** Sends stored bundles to a peer until its send queue is full. Runs on a worker. */
  private void send(ReplicaId peer, Backlog backlog, List<Long> sequences) {
    int sent = 0;
    try {
      while (sent < sequences.size() && trySend(peer, sequences.get(sent))) {
        sent++;
      }
    } catch (StoreException unreadable) {
      sent = sequences.size(); // Give up: the peer will fetch the bundles, possibly elsewhere.
    }
    postSent(peer, backlog, sequences.subList(0, sent), sent == sequences.size());
  }

  /**
   * While the peer's queue accepts everything, continues at once with the bundles that were added
   * meanwhile. Otherwise steady traffic would keep the backlog from ever ending.
   */
  private void postSent(ReplicaId peer, Backlog backlog, List<Long> sequences, boolean isComplete) {
    loop.post(() -> {
      // A tick may have removed this backlog meanwhile, and the peer may have a new one.
      if (backlog.equals(backlogs.get(peer))) {
        backlog.onSent(sequences);
        if (backlog.sequences.isEmpty()) {
          backlogs.remove(peer);
        } else if (isComplete) {
          drain(peer, backlog);
        }
      }
    });
  }

  /**
   * Sends one stored bundle to a peer. Returns true if it was sent or is no longer stored, and
   * false if it must be tried again later.
   */
  private boolean trySend(ReplicaId peer, long sequence) throws StoreException {
    Optional<CertifiedBundle> bundle = journal.readInbound(stream, sequence);
    return bundle.isEmpty() || peers.send(peer, message(bundle.get()));
  }
}
