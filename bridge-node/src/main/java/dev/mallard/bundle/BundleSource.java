package dev.mallard.bundle;

import dev.mallard.stake.StreamId;
import java.io.IOException;

/** A node that is asked for certified bundles. */
public interface BundleSource {
  /** Where it is asked. */
  String url();

  /**
   * The bundles from a sequence number on.
   *
   * @throws IOException with what the node did instead, such as "does not answer"
   */
  BundlePage bundles(StreamId stream, long from) throws IOException;
}
