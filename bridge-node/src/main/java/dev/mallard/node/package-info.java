/**
 * The runtime around the protocol core: event loops, worker threads, wiring and health checks.
 *
 * <p>Each stream's state is confined to one event loop, so the protocol code needs no locks.
 * Blocking work, such as signing and submitting transactions, runs on bounded worker pools, and one
 * thread polls the local chain. A stream's health is measured by how long its messages wait, so an
 * idle stream is healthy. Start reading at {@link dev.mallard.node.MallardNode}.
 */
@NullMarked
package dev.mallard.node;

import org.jspecify.annotations.NullMarked;
