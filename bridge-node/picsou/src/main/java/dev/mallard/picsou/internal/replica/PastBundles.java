package dev.mallard.picsou.internal.replica;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds a stream's old bundles for the message index, in this node's journal or in those of the
 * destination's nodes. It uses the requests of [GC-2] and [CATCH-2].
 *
 * <p>A bundle must end in a trusted accumulator, which proves its entries. That does not prove its
 * epoch or where it begins, so a peer's header also needs a valid certificate or r + 1 stake.
 *
 * <p>The network's threads only queue responses. All other work is on the backfill's thread.
 */
public final class PastBundles {
  /** The number of bundles in one request to a sibling. */
  private static final int BATCH_BUNDLES = 4;

  /** Only this many peers are asked for a bundle before it is needed, which bounds memory. */
  private static final int PREFETCH_PEERS_MAX = 3;

  /** A peer serves one checkpoint request a second. */
  private static final long CHECKPOINT_MILLIS = 1_100;

  /** How long to wait for one peer before asking another. A peer without the bundle is silent. */
  private static final long NEXT_PEER_MILLIS = 500;

  /** How long to wait for responses once all connected peers have been asked. */
  private static final long ROUND_MILLIS = 2_000;

  private static final int ROUNDS = 2;

  /** How long to wait for disconnected peers if the connected ones lack a bundle. */
  private static final long RECONNECT_MILLIS = 120_000;

  private final StreamId stream;
  private final Topology topology;
  private final PeerTransport peers;
  private final Journal journal;
  private final CertificateVerifier verifier;
  private final boolean isOutgoing;
  private final int batchBundles;
  private final long peerIntervalMillis;
  private final Map<ReplicaId, Long> readyAtMillis = BoundedMap.lru(StakeTable.VALIDATORS_MAX);
  private final Map<Long, Search> searches = new ConcurrentHashMap<>();
  private volatile long highestRequested;

  /** A trusted state of the stream: its entry count and accumulator after a bundle. */
  public record Anchor(long sequence, long count, Hash32 acc) {
    boolean isEndOf(BundleHeader header) {
      return equals(new Anchor(header.sequence(), header.lastIndex(), header.accAfter()));
    }
  }

  /** The state of the search for a bundle. */
  public sealed interface Result {}

  /** A verified bundle. */
  public record Found(BundleHeader header, List<OutboxEntry> entries) implements Result {
    /** Returns the state before this bundle. */
    public Anchor previous() {
      return new Anchor(header.sequence() - 1, header.firstIndex() - 1, header.accBefore());
    }
  }

  /** Why a bundle has not been found. */
  public enum NotFound implements Result {
    /** Requests are in flight. */
    SEARCHING,
    /** Only disconnected peers may have it. */
    UNREACHABLE,
    /** The search has ended. */
    UNAVAILABLE
  }

  private static final class Search {
    private final Set<ReplicaId> awaited = ConcurrentHashMap.newKeySet();
    private final Map<ReplicaId, OfferedBundle> unverified = new ConcurrentHashMap<>();
    private final Map<ReplicaId, BundleHeader> headers = new HashMap<>();
    private final Set<ReplicaId> askedInRound = new HashSet<>();
    private final long startMillis;
    private long askedAtMillis;
    private int round = 1;

    Search(long nowMillis) {
      startMillis = nowMillis;
      askedAtMillis = nowMillis;
    }
  }

  /** Creates the reader. The verifier's cache should not be shared with the stream. */
  public PastBundles(
      StreamId stream,
      Topology topology,
      C3bParameters c3b,
      PeerTransport peers,
      Journal journal,
      CertificateVerifier verifier) {
    this.stream = stream;
    this.topology = topology;
    this.peers = peers;
    this.journal = journal;
    this.verifier = verifier;
    this.isOutgoing = stream.source().equals(topology.self().rsm());
    this.batchBundles = isOutgoing ? 1 : Math.min(BATCH_BUNDLES, c3b.fetchBatchBundles());
    // A sibling's ServeBudget grows by one bundle per ack interval. Half is left for relaying.
    this.peerIntervalMillis =
        isOutgoing ? CHECKPOINT_MILLIS : 2L * batchBundles * c3b.ackIntervalMillis();
  }

  /**
   * Returns the state after an outgoing bundle that this node built, if the journal still has it.
   */
  public Optional<Anchor> attested(long sequence) throws StoreException {
    return journal
        .readAttested(stream, sequence)
        .map(own -> new Anchor(sequence, own.count(), own.acc()));
  }

  /** Continues the search for the bundle that ends at an anchor, with at most one request. */
  public Result poll(Anchor anchor, long nowMillis) throws StoreException {
    long sequence = anchor.sequence();
    searches.keySet().removeIf(other -> other > sequence || other <= sequence - batchBundles);
    Search search = searches.computeIfAbsent(sequence, _ -> new Search(nowMillis));
    Optional<Found> found = stored(anchor).or(() -> received(anchor, search));
    if (found.isEmpty()) {
      return ask(sequence, search, nowMillis);
    }
    searches.remove(sequence);
    return found.get();
  }

  /** Forgets all searches, so that the next one asks every peer again. */
  public void reset() {
    searches.clear();
  }

  private Optional<Found> stored(Anchor anchor) throws StoreException {
    Optional<CertifiedBundle> stored =
        isOutgoing
            ? journal.readOutbound(stream, anchor.sequence())
            : journal.readInbound(stream, anchor.sequence());
    return stored
        .filter(own -> anchor.isEndOf(own.header()))
        .flatMap(own -> decode(new OfferedBundle(own.header(), own.body(), own.proof())));
  }

  private Optional<Found> decode(OfferedBundle bundle) {
    return verifier.consistentEntries(bundle).map(entries -> new Found(bundle.header(), entries));
  }

  private Optional<Found> received(Anchor anchor, Search search) {
    for (ReplicaId peer : List.copyOf(search.unverified.keySet())) {
      OfferedBundle bundle = Objects.requireNonNull(search.unverified.remove(peer));
      Optional<Found> found = decode(bundle);
      if (found.isEmpty()) {
        peers.onFault(peer, PeerFault.BROKEN_HASH_CHAIN);
      } else if (anchor.isEndOf(bundle.header())) {
        // Another accumulator is no fault: a correct peer may hold a bundle that a rewind undid.
        search.headers.put(peer, bundle.header());
        if (Witnesses.suffice(holders(), other -> bundle.header().equals(search.headers.get(other)))
            || verifier.isValid(bundle.proof())) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private StakeTable holders() {
    return isOutgoing ? topology.remoteTable() : topology.localTable();
  }

  private NotFound ask(long sequence, Search search, long now) {
    List<ReplicaId> others = isOutgoing ? holders().replicas() : topology.localPeers();
    if (others.isEmpty()) {
      return NotFound.UNAVAILABLE;
    }
    Optional<ReplicaId> next =
        others.stream()
            .filter(peer -> !search.askedInRound.contains(peer) && peers.isConnected(peer))
            .min(Comparator.comparingLong(this::readyAt));
    long waited = now - search.askedAtMillis;
    if (next.isPresent()) {
      if (now >= readyAt(next.get()) && (search.awaited.isEmpty() || waited >= NEXT_PEER_MILLIS)) {
        request(
            next.get(),
            sequence,
            search.askedInRound.size() < PREFETCH_PEERS_MAX ? batchBundles : 1,
            now);
      }
      return NotFound.SEARCHING;
    }
    return waited < ROUND_MILLIS ? NotFound.SEARCHING : endRound(search, others, now);
  }

  private static NotFound endRound(Search search, List<ReplicaId> others, long now) {
    if (search.round < ROUNDS) {
      search.round++;
      search.askedInRound.clear();
      search.askedAtMillis = now;
      return NotFound.SEARCHING;
    }
    boolean hasTimedOut =
        !search.askedInRound.isEmpty() && now - search.startMillis >= RECONNECT_MILLIS;
    return hasTimedOut || search.askedInRound.containsAll(others)
        ? NotFound.UNAVAILABLE
        : NotFound.UNREACHABLE;
  }

  private long readyAt(ReplicaId peer) {
    return readyAtMillis.getOrDefault(peer, Long.MIN_VALUE);
  }

  private void request(ReplicaId peer, long last, int bundlesMax, long now) {
    int count = (int) Math.min(last, bundlesMax);
    long first = last - count + 1;
    for (long sequence = first; sequence <= last; sequence++) {
      Search search = searches.computeIfAbsent(sequence, _ -> new Search(now));
      search.askedInRound.add(peer);
      search.awaited.add(peer);
      search.askedAtMillis = now;
    }
    highestRequested = Math.max(highestRequested, last);
    readyAtMillis.put(peer, now + peerIntervalMillis);
    peers.send(
        peer,
        isOutgoing
            ? new PeerMessage.AskMessage(stream, CheckpointExchange.REQUEST_BASE + last)
            : new PeerMessage.FetchMessage(stream, first, count));
  }

  /** Returns whether a bundle may be a response, even a late one. */
  boolean mayBeResponse(OfferedBundle bundle) {
    return bundle.header().sequence() <= highestRequested;
  }

  /** Queues a bundle if it is awaited from that peer, and returns whether it was. Never blocks. */
  public boolean onResponse(ReplicaId peer, OfferedBundle bundle) {
    Search search = mayBeResponse(bundle) ? searches.get(bundle.header().sequence()) : null;
    if (search == null
        || !bundle.header().stream().equals(stream)
        || !search.awaited.remove(peer)) {
      return false;
    }
    search.unverified.put(peer, bundle);
    return true;
  }
}
