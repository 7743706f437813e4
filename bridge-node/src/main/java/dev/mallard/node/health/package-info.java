/**
 * Observes a node's chain and streams, and derives the health checks and warnings that operators
 * see.
 */
@NullMarked
package dev.mallard.node.health;

import org.jspecify.annotations.NullMarked;
