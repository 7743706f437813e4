package dev.mallard.picsou.internal.replica.port;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import java.util.List;

/**
 * Follows the progress of a replica's bundles, for display only. Any thread may call it, and no
 * method may block.
 */
public interface StreamObserver {
  /** An observer that ignores everything. */
  StreamObserver NONE = new StreamObserver() {};

  /** A step on a bundle's way that this replica has witnessed. */
  enum Stage {
    CERTIFIED,
    CROSSED,
    HELD,
    QUACKED
  }

  /**
   * Reports an outgoing bundle.
   *
   * @param isQuacked whether the destination acknowledged it before this replica built it
   */
  default void onBuilt(BuiltBundle bundle, boolean isQuacked, long wallMillis) {}

  /** Reports an incoming bundle that has been verified. */
  default void onReceived(BundleHeader header, List<OutboxEntry> entries) {}

  /** Reports that a bundle of either stream has reached a stage. */
  default void onStage(BundleHeader header, Stage stage, long wallMillis) {}
}
