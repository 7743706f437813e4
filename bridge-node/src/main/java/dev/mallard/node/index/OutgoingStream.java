package dev.mallard.node.index;

import dev.mallard.chain.BundleLimits;
import java.io.IOException;
import java.util.Optional;

/** The state of an outgoing stream that is needed to number its past bundles. */
public interface OutgoingStream {
  /** Returns the end of the newest stored bundle, if the Outbox has been read. Blocks. */
  Optional<OutboxPosition> end() throws IOException;

  /** Returns the limits at which the stream is cut into bundles. */
  BundleLimits limits();

  /** Returns the epoch of the first bundle. */
  long firstEpoch();

  /** Returns the number of the newest quacked bundle. */
  long quacked();
}
