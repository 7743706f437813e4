/**
 * The runtime around the protocol core. This package wires, starts and stops a node. Its
 * subpackages hold the follower's threads ({@code thread}) and most health checks ({@code health}).
 *
 * <p>Each stream's state is confined to one event loop, so the protocol code needs no locks.
 * Blocking work, such as signing and submitting transactions, runs on bounded worker pools, and one
 * thread polls the local chain. A stream's health is measured by how long its messages wait, so an
 * idle stream is healthy. Start reading at {@link dev.mallard.node.MallardNode}.
 */
@NullMarked
package dev.mallard.node;

import org.jspecify.annotations.NullMarked;
