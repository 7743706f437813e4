/**
 * The read model: the state that a running node publishes for REST, metrics and health checks.
 *
 * <p>Readers get immutable snapshots through {@link dev.mallard.node.status.NodeView}, so that a
 * slow client never blocks a stream's event loop.
 */
@NullMarked
package dev.mallard.node.status;

import org.jspecify.annotations.NullMarked;
