package dev.mallard.picsou.internal.journal;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;

/**
 * Identifies the replica that owns a store. It is written when the store is created and checked
 * whenever the store is opened, because a store that records what another key or chain signed would
 * not prevent this replica from double-signing ([CERT-1]).
 *
 * @param rsm the node's local chain
 * @param key the address of the replica's bridge key
 * @param streams the streams for which the node writes records. If a stream is later removed, its
 *     records are kept in case it is added again
 */
public record StoreIdentity(RsmId rsm, BridgeAddress key, List<StreamId> streams) {
  /** The maximum number of streams of one node. */
  public static final int STREAMS_MAX = 1024;

  public StoreIdentity {
    streams = streams.stream().distinct().sorted().toList();
    if (streams.isEmpty() || streams.size() > STREAMS_MAX) {
      throw new IllegalArgumentException(
          "a store keeps 1 to " + STREAMS_MAX + " streams, got " + streams.size());
    }
    for (StreamId stream : streams) {
      if (!stream.source().equals(rsm) && !stream.destination().equals(rsm)) {
        throw new IllegalArgumentException(
            "stream " + stream + " neither starts nor ends at RSM " + rsm);
      }
    }
  }
}
