/**
 * The runtime around the protocol core: event loops, worker threads, wiring and health checks.
 * Start reading at {@link dev.mallard.node.MallardNode}.
 */
@NullMarked
package dev.mallard.node;

import org.jspecify.annotations.NullMarked;
