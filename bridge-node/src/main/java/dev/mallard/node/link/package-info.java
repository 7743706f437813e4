/**
 * The parts of a link to a remote chain that need the local chain or the message index:
 * checkpoints, rewinds and message status.
 */
@NullMarked
package dev.mallard.node.link;

import org.jspecify.annotations.NullMarked;
