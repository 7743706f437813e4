/**
 * Keeps the message index a projection of the local chain: turns the chain's events into facts,
 * finds what the index has not read, and fills those gaps in the background.
 *
 * <p>The package has no thread or clock of its own, and relaying never waits for it.
 */
@NullMarked
package dev.mallard.node.index;

import org.jspecify.annotations.NullMarked;
