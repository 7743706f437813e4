package dev.mallard.node.index;

import dev.mallard.node.status.TokenBridgeGaps;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.coverage.CoverageTable;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * Corrects what the message index stored while a TokenBridge's address was unknown or wrong, or a
 * token route was not listed. That contract's messages were then stored without their token
 * transfers, which this class parses from the bundles that the journal still has. If the contract
 * is on the local chain, its events were not read either, so the backfill must read the blocks
 * again. Thread-safe.
 */
public final class IndexCorrection {
  /**
   * The name of the stored record that says with which contracts a stream was indexed. It holds the
   * address of the source's TokenBridge, a byte that says whether that address was read from the
   * contracts, and the addresses of the source's token routes.
   */
  private static final String RECORD = "token-bridge";

  private final RsmId local;
  private final MessageIndex index;
  private final Journal journal;
  private final Map<RsmId, BridgeAddress> bridges = new HashMap<>();

  /**
   * The streams that this process has indexed while their source's TokenBridge was unknown, or had
   * another address.
   */
  private final Set<StreamId> outdated = new HashSet<>();

  /**
   * The streams whose correction has had its first pass. A second pass covers the bundles that were
   * not certified yet, and so were missing from the journal.
   */
  private final Set<StreamId> begun = new HashSet<>();

  /**
   * The streams that this process has indexed before a token route was added to their source's
   * chain file.
   */
  private final Set<StreamId> withoutRoute = new HashSet<>();

  /**
   * The incoming streams whose blocks this process has marked as unread, so that the backfill reads
   * their events again.
   */
  private final Set<StreamId> reread = new HashSet<>();

  private volatile TokenBridgeGaps gaps = TokenBridgeGaps.NONE;
  private boolean areContractsRead;
  private Map<RsmId, List<BridgeAddress>> routes = Map.of();
  private List<StreamId> streams = List.of();
  private Set<RsmId> fromContracts = Set.of();

  public IndexCorrection(RsmId local, MessageIndex index, Journal journal) {
    this.local = local;
    this.index = index;
    this.journal = journal;
  }

  /**
   * Returns the stored address of the TokenBridge with which each of these streams was last
   * indexed, by source chain.
   */
  public Map<RsmId, BridgeAddress> earlier(List<StreamId> served, boolean onlyFromContracts)
      throws StoreException {
    Map<RsmId, BridgeAddress> found = new HashMap<>();
    for (StreamId stream : served) {
      index
          .progress(stream, RECORD)
          .filter(record -> !onlyFromContracts || isNamed(record))
          .ifPresent(record -> found.put(stream.source(), addressIn(record)));
    }
    return found;
  }

  private static BridgeAddress addressIn(Bytes record) {
    return BridgeAddress.of(record.slice(0, BridgeAddress.ADDRESS_BYTES).toArray());
  }

  private static boolean isNamed(Bytes record) {
    return record.size() > BridgeAddress.ADDRESS_BYTES
        && record.get(BridgeAddress.ADDRESS_BYTES) != 0;
  }

  private static List<BridgeAddress> routesIn(Bytes record) {
    List<BridgeAddress> found = new ArrayList<>();
    for (int at = BridgeAddress.ADDRESS_BYTES + 1;
        at + BridgeAddress.ADDRESS_BYTES <= record.size();
        at += BridgeAddress.ADDRESS_BYTES) {
      found.add(addressIn(record.slice(at)));
    }
    return found;
  }

  private List<BridgeAddress> routesOf(StreamId stream) {
    return routes.getOrDefault(stream.source(), List.of());
  }

  private Bytes recordOf(StreamId stream, BridgeAddress bridge) {
    List<Bytes> parts = new ArrayList<>(List.of(Bytes.wrap(bridge.toBytes())));
    boolean isNamed = fromContracts.contains(stream.source());
    if (isNamed || !routesOf(stream).isEmpty()) {
      parts.add(Bytes.of(isNamed ? 1 : 0));
    }
    routesOf(stream).forEach(route -> parts.add(Bytes.wrap(route.toBytes())));
    return Bytes.concatenate(parts);
  }

  /** Makes the index use these TokenBridges and routes. Call it before a new stream is indexed. */
  public synchronized void use(
      List<StreamId> served,
      Map<RsmId, BridgeAddress> known,
      Set<RsmId> named,
      Map<RsmId, List<BridgeAddress>> listed) {
    for (StreamId stream : streams) {
      BridgeAddress bridge = known.get(stream.source());
      if (bridge != null && !Objects.equals(bridge, bridges.get(stream.source()))) {
        outdated.add(stream);
        begun.remove(stream);
      }
      if (!routesOf(stream).containsAll(listed.getOrDefault(stream.source(), List.of()))) {
        withoutRoute.add(stream);
        begun.remove(stream);
      }
    }
    routes.keySet().stream()
        .filter(chain -> !listed.containsKey(chain))
        .forEach(chain -> index.setRoutes(chain, List.of()));
    routes = Map.copyOf(listed);
    routes.forEach(index::setRoutes);
    areContractsRead &= streams.containsAll(served);
    streams = List.copyOf(served);
    bridges.putAll(known);
    fromContracts = Set.copyOf(named);
    publishGaps();
    known.forEach(index::setTokenBridge);
  }

  /**
   * Records that the local contracts have been read, and have revealed no TokenBridge address that
   * the index does not already use.
   */
  public synchronized void onContractsRead() {
    areContractsRead = true;
    publishGaps();
  }

  /** Returns the streams whose token transfers the index may still misreport, without blocking. */
  public TokenBridgeGaps gaps() {
    return gaps;
  }

  private void publishGaps() {
    Set<StreamId> unrecognized = new HashSet<>(outdated);
    Set<StreamId> unread = new HashSet<>();
    for (StreamId stream : streams) {
      if (!areContractsRead && !fromContracts.contains(stream.source())) {
        unrecognized.add(stream);
      }
      if (stream.source().equals(local)
          && (outdated.contains(stream) || (!areContractsRead && !bridges.containsKey(local)))) {
        unread.addAll(List.of(stream, stream.reverse()));
      }
    }
    gaps = new TokenBridgeGaps(unrecognized, unread, reread);
  }

  /**
   * Corrects the streams that need it, and returns whether there were any. Blocks.
   *
   * @param isLocalAssumed whether the configuration names the local TokenBridge. An earlier
   *     release, which stored no record of that address, is then assumed to have read its events
   */
  public synchronized boolean run(boolean isLocalAssumed) throws IOException {
    boolean hasWorked = false;
    for (StreamId stream : streams) {
      BridgeAddress bridge = bridges.get(stream.source());
      hasWorked |= bridge != null && correct(stream, bridge, isLocalAssumed);
    }
    return hasWorked;
  }

  private boolean correct(StreamId stream, BridgeAddress bridge, boolean isLocalAssumed)
      throws IOException {
    Optional<Bytes> record = index.progress(stream, RECORD);
    Optional<BridgeAddress> stored = record.map(IndexCorrection::addressIn);
    boolean isLocal = stream.source().equals(local);
    boolean lacksBridge = outdated.contains(stream) || !stored.equals(Optional.of(bridge));
    // If the node was rolled back to an earlier release, that release indexed no token route, even
    // if the stored record lists some.
    boolean wasRolledBack = index.progress(stream, CoverageTable.ROLLED_BACK).isPresent();
    List<BridgeAddress> indexed =
        record.filter(_ -> !wasRolledBack).map(IndexCorrection::routesIn).orElse(List.of());
    boolean lacksRoute = withoutRoute.contains(stream) || !indexed.containsAll(routesOf(stream));
    if (!lacksBridge && !lacksRoute) {
      if (wasRolledBack || !record.equals(Optional.of(recordOf(stream, bridge)))) {
        finish(stream, bridge, /* areEventsMissing= */ false);
      }
      return false;
    }
    if (lacksRoute && isLocal) {
      // Mark the blocks as unread first. Until they are read again, clients are then told that the
      // token route's events are still missing.
      Backfill.requireStored(index.write(facts -> facts.onBlocksUnread(stream.reverse())));
    }
    // A newly listed token route always needs a second pass: a block read that began before the
    // configuration reload lacks the route's events, and may end after the first pass.
    boolean needsSecondPass = parseTransfers(stream) || withoutRoute.contains(stream);
    if (!needsSecondPass || !begun.add(stream)) {
      boolean hadEvents = !outdated.contains(stream) && stored.isEmpty() && isLocalAssumed;
      finish(stream, bridge, isLocal && lacksBridge && !hadEvents);
    }
    return true;
  }

  /**
   * Adds the token transfers that stored messages lack, by parsing their bundles in the journal.
   * Returns whether any message lacked one.
   */
  private boolean parseTransfers(StreamId stream) throws IOException {
    // This empty write returns only once all earlier queued updates are stored, so the search below
    // sees them.
    Backfill.requireStored(index.write(_ -> {}));
    List<Long> sequences = index.unparsedBundles(stream);
    for (long sequence : sequences) {
      var stored =
          stream.source().equals(local)
              ? journal.readOutbound(stream, sequence)
              : journal.readInbound(stream, sequence);
      var entries =
          stored.flatMap(bundle ->
              EntriesCodec.decode(
                  bundle.body().encoded(),
                  bundle.header().firstIndex(),
                  bundle.header().entryCount()));
      if (entries.isPresent()) {
        Backfill.requireStored(index.write(facts -> facts.onTransfers(stream, entries.get())));
      }
    }
    return !sequences.isEmpty();
  }

  private void finish(StreamId stream, BridgeAddress bridge, boolean areEventsMissing)
      throws IOException {
    Backfill.requireStored(
        index.write(facts -> {
          if (areEventsMissing) {
            facts.onBlocksUnread(stream.reverse());
          }
          facts.onProgress(stream, RECORD, recordOf(stream, bridge));
          facts.onProgress(stream, CoverageTable.ROLLED_BACK, Bytes.EMPTY);
          boolean hasRoutes = !routesOf(stream).isEmpty() || !routesOf(stream.reverse()).isEmpty();
          for (StreamId direction : List.of(stream, stream.reverse())) {
            facts.onProgress(
                direction, CoverageTable.CHECKSUM, hasRoutes ? Bytes.of(1) : Bytes.EMPTY);
          }
        }));
    outdated.remove(stream);
    withoutRoute.remove(stream);
    begun.remove(stream);
    if (areEventsMissing) {
      reread.add(stream.reverse());
    }
    publishGaps();
  }
}
