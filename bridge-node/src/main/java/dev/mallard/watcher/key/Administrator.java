package dev.mallard.watcher.key;

import java.io.IOException;

/** The watcher's key on one chain of a stream, which may be that chain's administrator. */
@FunctionalInterface
public interface Administrator {
  /**
   * Prolongs the pause of the payouts from the stream's other chain, through the endpoint with this
   * index. It does nothing if the key is not the administrator, or the pause still lasts long
   * enough. Blocks.
   *
   * @return false if nothing was sent, because a new pause needed the key's nonce
   */
  boolean prolong(int endpoint) throws IOException;
}
