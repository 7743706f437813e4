package dev.mallard.picsou.internal.net.connection;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The peers that may connect: the validators of the local chain and of the chains that this node
 * serves, including former validators of epochs that the streams may still need ([EPOCH-4]).
 * Thread-safe.
 */
public final class PeerTable {
  private final Map<ReplicaId, KnownPeer> peers = new ConcurrentSkipListMap<>();

  /**
   * The same entries as the sorted map {@code peers}, in a hash map for fast lookup, which every
   * message needs.
   */
  private final Map<ReplicaId, KnownPeer> index = new ConcurrentHashMap<>();

  /** The most recent validator sets of each chain, by epoch. No inner map is empty. */
  private final Map<RsmId, ConcurrentSkipListMap<Epoch, StakeTable>> tables =
      new ConcurrentHashMap<>();

  private final AtomicInteger largest = new AtomicInteger(1);

  /**
   * Records a current or past validator set, and evicts the chain's oldest set if too many are
   * kept.
   */
  public void onTable(StakeTable table) {
    largest.accumulateAndGet(table.size(), Math::max);
    tables.compute(
        table.rsm(),
        (rsm, before) -> {
          var known = before == null ? new ConcurrentSkipListMap<Epoch, StakeTable>() : before;
          known.put(table.epoch(), table);
          if (known.size() > EpochTables.KEPT_MAX) {
            known.pollFirstEntry();
          }
          return known;
        });
  }

  /** Forgets a chain's validator sets, so that its peers expire. */
  public void forget(RsmId rsm) {
    tables.remove(rsm);
  }

  private @Nullable StakeTable newest(RsmId rsm) {
    var known = tables.get(rsm);
    return known == null ? null : known.lastEntry().getValue();
  }

  /** Returns whether the peer is in the newest validator set of its chain. */
  boolean isCurrentValidator(ReplicaId peer) {
    StakeTable table = newest(peer.rsm());
    return table != null && table.indexOf(peer).isPresent();
  }

  /** Removes and returns the peers that are in none of the retained validator sets. */
  public List<KnownPeer> removeExpired() {
    List<KnownPeer> expired =
        peers.values().stream().filter(knownPeer -> !isInRetainedSet(knownPeer.id())).toList();
    expired.forEach(link -> peers.remove(link.id()));
    expired.forEach(link -> index.remove(link.id()));
    return expired;
  }

  private boolean isInRetainedSet(ReplicaId peer) {
    var known = tables.get(peer.rsm());
    return known != null
        && known.values().stream().anyMatch(table -> table.indexOf(peer).isPresent());
  }

  /**
   * Returns the peer's display name, such as {@code 31338/2}, or {@code chainId/bridgeKey} if it is
   * not a current validator.
   */
  String nameOf(ReplicaId peer) {
    StakeTable table = newest(peer.rsm());
    OptionalInt position = table == null ? OptionalInt.empty() : table.indexOf(peer);
    return table == null || position.isEmpty()
        ? peer.toString()
        : table.nameOf(position.getAsInt());
  }

  public void add(KnownPeer knownPeer) {
    index.put(knownPeer.id(), knownPeer);
    peers.put(knownPeer.id(), knownPeer);
  }

  public Optional<KnownPeer> find(ReplicaId id) {
    return Optional.ofNullable(index.get(id));
  }

  /** Returns all peers, ordered by id. */
  public Collection<KnownPeer> all() {
    return peers.values();
  }

  /**
   * Returns whether discovery is still needed for a chain: none of its peers is connected, or the
   * address of some peer is unknown.
   */
  public boolean needsDiscovery(RsmId rsm) {
    List<KnownPeer> chainPeers =
        peers.values().stream().filter(l -> l.id().rsm().equals(rsm)).toList();
    return chainPeers.stream().noneMatch(KnownPeer::isConnected)
        || chainPeers.stream().anyMatch(knownPeer -> knownPeer.endpoint().isEmpty());
  }

  /** Returns the number of peers, but at least 1, because callers divide budgets by it. */
  public int size() {
    return Math.max(1, peers.size());
  }

  /**
   * Returns the number of current validators of all chains. This node counts too if it is one of
   * them.
   */
  public int currentValidatorCount() {
    return tables.values().stream().mapToInt(known -> known.lastEntry().getValue().size()).sum();
  }

  /** Returns the approximate number of peers that are former validators, and at least 1. */
  public int formerValidatorCount() {
    return Math.max(1, peers.size() - currentValidatorCount());
  }

  /**
   * Returns the size of the largest validator set seen in any epoch. It limits the number of
   * signatures in a received certificate. Past epochs count because their certificates may still
   * arrive.
   */
  int largestSetSize() {
    return largest.get();
  }
}
