package dev.mallard.watcher.key;

import java.io.IOException;

/** The watcher's key on one chain of a stream, which may be that chain's administrator. */
@FunctionalInterface
public interface Administrator {
  /**
   * Keeps the payouts from the stream's other chain held, through the endpoint with this index. It
   * does nothing if the key is not the administrator, or the pause still lasts long enough. Blocks.
   *
   * @return false if it had to give way to a pause
   */
  boolean prolong(int endpoint) throws IOException;
}
