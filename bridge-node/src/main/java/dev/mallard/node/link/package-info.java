/**
 * The parts of serving a remote chain that need the local chain or the message index: skipping
 * pruned history by a checkpoint, rolling back after an Inbox's rewind, and exchanging message
 * status with other nodes.
 */
@NullMarked
package dev.mallard.node.link;

import org.jspecify.annotations.NullMarked;
