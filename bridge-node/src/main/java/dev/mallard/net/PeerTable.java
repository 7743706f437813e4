package dev.mallard.net;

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
 * Who may connect: the validators of this node's chain and of those that it serves, and who was one
 * in an epoch that the streams may still know ([EPOCH-4]). Any thread.
 */
final class PeerTable {
  private final Map<ReplicaId, PeerLink> links = new ConcurrentSkipListMap<>();

  /** The same; every message and every tick looks peers up. */
  private final Map<ReplicaId, PeerLink> index = new ConcurrentHashMap<>();

  /** Of each chain the last ones; never empty. */
  private final Map<RsmId, ConcurrentSkipListMap<Epoch, StakeTable>> tables =
      new ConcurrentHashMap<>();

  private final AtomicInteger largest = new AtomicInteger(1);

  /** Who validates a chain, or did. */
  void onTable(StakeTable table) {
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

  private @Nullable StakeTable newest(RsmId rsm) {
    var known = tables.get(rsm);
    return known == null ? null : known.lastEntry().getValue();
  }

  /** Whether a peer validates its chain now. */
  boolean isPresent(ReplicaId peer) {
    StakeTable table = newest(peer.rsm());
    return table != null && table.indexOf(peer).isPresent();
  }

  /** Takes out who was a validator too long ago to be waited for. */
  List<PeerLink> removeForgotten() {
    List<PeerLink> forgotten =
        links.values().stream().filter(link -> !isRemembered(link.id())).toList();
    forgotten.forEach(link -> links.remove(link.id()));
    forgotten.forEach(link -> index.remove(link.id()));
    return forgotten;
  }

  private boolean isRemembered(ReplicaId peer) {
    var known = tables.get(peer.rsm());
    return known != null
        && known.values().stream().anyMatch(table -> table.indexOf(peer).isPresent());
  }

  /** How people name a peer: {@code 31338/2}, or by its key if it does not validate now. */
  String nameOf(ReplicaId peer) {
    StakeTable table = newest(peer.rsm());
    OptionalInt place = table == null ? OptionalInt.empty() : table.indexOf(peer);
    return table == null || place.isEmpty() ? peer.toString() : table.nameOf(place.getAsInt());
  }

  void add(PeerLink link) {
    index.put(link.id(), link);
    links.put(link.id(), link);
  }

  Optional<PeerLink> find(ReplicaId id) {
    return Optional.ofNullable(index.get(id));
  }

  /** In the order of their ids. */
  Collection<PeerLink> all() {
    return links.values();
  }

  /** Whether nobody of a chain is connected, or it is not known of all where they are. */
  boolean isSought(RsmId rsm) {
    List<PeerLink> there = links.values().stream().filter(l -> l.id().rsm().equals(rsm)).toList();
    return there.stream().noneMatch(PeerLink::isConnected)
        || there.stream().anyMatch(link -> link.endpoint().isEmpty());
  }

  /** How many there are, and one at least: shares are computed by it. */
  int size() {
    return Math.max(1, links.size());
  }

  /** How many of them validate now, this node with them. */
  int presentSize() {
    return tables.values().stream().mapToInt(known -> known.lastEntry().getValue().size()).sum();
  }

  /** How many did before, one at least. */
  int formerSize() {
    return Math.max(1, links.size() - presentSize());
  }

  /**
   * Validators of the largest chain in any epoch: no certificate has more signatures, and those of
   * former epochs still come.
   */
  int largestChain() {
    return largest.get();
  }
}
