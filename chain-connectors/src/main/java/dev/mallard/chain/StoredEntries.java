package dev.mallard.chain;

import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;

/**
 * Read access to the verified incoming bundles that a node has stored. The node keeps every bundle
 * after the {@linkplain ChainConnector#settled settled state}, once it has received it.
 * Thread-safe.
 */
@FunctionalInterface
public interface StoredEntries {
  /** Returns a bundle's entries in index order, or none if the node lacks the bundle. Blocks. */
  List<OutboxEntry> read(StreamId incoming, long sequence) throws IOException;
}
