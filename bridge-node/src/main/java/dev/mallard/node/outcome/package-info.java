/**
 * Checks on both chains that the outcome which an Inbox has recorded belongs to the message that
 * was sent, and not to a forged entry. The results change only what the REST API shows, because a
 * remote chain's RPC is not trusted.
 */
@NullMarked
package dev.mallard.node.outcome;

import org.jspecify.annotations.NullMarked;
