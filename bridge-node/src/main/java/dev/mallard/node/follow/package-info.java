/**
 * Follows the local chain: for every connected chain, it reads the entries that the Outbox sends
 * and the state of the Inbox. This package has no thread or clock of its own. The {@code node}
 * package drives it in a running node, and the simulator drives it in virtual time.
 */
@NullMarked
package dev.mallard.node.follow;

import org.jspecify.annotations.NullMarked;
