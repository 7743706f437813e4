package dev.mallard.cli.node;

import dev.mallard.config.NodeConfig;
import java.io.IOException;

/** Starts a node from its configuration. */
@FunctionalInterface
public interface NodeStarter {
  /**
   * Starts a node and returns once it is running. Closing the result shuts the node down
   * gracefully.
   *
   * @throws IOException if the node cannot start, with a message that an operator can act on
   */
  AutoCloseable start(NodeConfig config) throws IOException, InterruptedException;
}
