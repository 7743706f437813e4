/**
 * Checks on the chains that an Inbox's outcome is the message's own. The results change only what
 * the REST API shows, because a remote chain's RPC is not trusted.
 */
@NullMarked
package dev.mallard.node.outcome;

import org.jspecify.annotations.NullMarked;
