package dev.mallard.picsou.internal.bundle;

import dev.mallard.stake.StreamId;
import java.io.IOException;

/** A node from which certified bundles can be requested. */
public interface BundleSource {
  /** Returns the node's URL. */
  String url();

  /**
   * Requests a page of bundles, starting at sequence number {@code from}.
   *
   * @throws IOException if the request fails; the message describes the node's behaviour, such as
   *     "does not respond"
   */
  BundlePage bundles(StreamId stream, long from) throws IOException;
}
