package dev.mallard.node.index;

import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * Corrects what the index has stored while a TokenBridge was unknown or wrong. Its messages then
 * lack their transfers, which the journal supplies while it has their bundles. If it is the local
 * TokenBridge, its events were not read, so the backfill must read the blocks again. Thread-safe.
 */
public final class IndexCorrection {
  /**
   * The progress record with the source's TokenBridge for which a stream is correct. A further byte
   * says that the contracts have named it.
   */
  private static final String RECORD = "token-bridge";

  private final RsmId local;
  private final MessageIndex index;
  private final Journal journal;
  private final Map<RsmId, BridgeAddress> bridges = new HashMap<>();

  /** The streams that this process has indexed without their present TokenBridge. */
  private final Set<StreamId> outdated = new HashSet<>();

  /** The streams that have had one pass. A second finds the bundles that were not certified yet. */
  private final Set<StreamId> begun = new HashSet<>();

  private List<StreamId> streams = List.of();
  private Set<RsmId> fromContracts = Set.of();

  public IndexCorrection(RsmId local, MessageIndex index, Journal journal) {
    this.local = local;
    this.index = index;
    this.journal = journal;
  }

  /** Returns the TokenBridges that an earlier run has used for these streams' sources. */
  public Map<RsmId, BridgeAddress> earlier(List<StreamId> served, boolean onlyFromContracts)
      throws StoreException {
    Map<RsmId, BridgeAddress> found = new HashMap<>();
    for (StreamId stream : served) {
      index
          .progress(stream, RECORD)
          .filter(record -> !onlyFromContracts || record.size() > BridgeAddress.ADDRESS_BYTES)
          .ifPresent(record -> found.put(stream.source(), addressIn(record)));
    }
    return found;
  }

  private static BridgeAddress addressIn(Bytes record) {
    return BridgeAddress.of(record.slice(0, BridgeAddress.ADDRESS_BYTES).toArray());
  }

  private Bytes recordOf(StreamId stream, BridgeAddress bridge) {
    Bytes address = Bytes.wrap(bridge.toBytes());
    return fromContracts.contains(stream.source())
        ? Bytes.concatenate(address, Bytes.of(1))
        : address;
  }

  /** Makes the index use these TokenBridges. Call it before a new stream is indexed. */
  public synchronized void use(
      List<StreamId> served, Map<RsmId, BridgeAddress> known, Set<RsmId> named) {
    for (StreamId stream : streams) {
      BridgeAddress bridge = known.get(stream.source());
      if (bridge != null && !Objects.equals(bridge, bridges.get(stream.source()))) {
        outdated.add(stream);
        begun.remove(stream);
      }
    }
    streams = List.copyOf(served);
    bridges.putAll(known);
    fromContracts = Set.copyOf(named);
    known.forEach(index::setTokenBridge);
  }

  /**
   * Corrects the streams that need it, and returns whether there were any. Blocks.
   *
   * @param isLocalAssumed whether a release without this class had the local TokenBridge too
   */
  public synchronized boolean run(boolean isLocalAssumed) throws IOException {
    boolean hasWorked = false;
    for (StreamId stream : streams) {
      BridgeAddress bridge = bridges.get(stream.source());
      Optional<Bytes> record = index.progress(stream, RECORD);
      Optional<BridgeAddress> stored = record.map(IndexCorrection::addressIn);
      if (bridge != null && (outdated.contains(stream) || !stored.equals(Optional.of(bridge)))) {
        hasWorked = true;
        if (!parseTransfers(stream) || !begun.add(stream)) {
          boolean hadEvents = !outdated.contains(stream) && stored.isEmpty() && isLocalAssumed;
          finish(stream, bridge, stream.source().equals(local) && !hadEvents);
        }
      } else if (bridge != null && !record.equals(Optional.of(recordOf(stream, bridge)))) {
        finish(stream, bridge, /* areEventsMissing= */ false);
      }
    }
    return hasWorked;
  }

  /** Returns whether any message lacked its transfer. */
  private boolean parseTransfers(StreamId stream) throws IOException {
    // A write waits for the updates that were queued before it.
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
        }));
    outdated.remove(stream);
    begun.remove(stream);
  }
}
