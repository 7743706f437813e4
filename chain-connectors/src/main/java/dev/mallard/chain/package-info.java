/**
 * The operations that the bridge needs from a replicated state machine, independent of any chain
 * family: follow finalized blocks, read the Outbox, read the Inbox and submit deliveries
 * (docs/internals/ARCHITECTURE.md). Each chain family has its own sub-package.
 *
 * <p>The protocol sees a chain only through {@link dev.mallard.chain.ChainConnector}, so a new
 * chain family needs no change to it. A connector is passive: the node polls it from worker threads
 * and keeps the cursors. Every entry that a node attests to is read from finalized blocks and
 * checked against the stream's accumulator, because an attestation of an entry that the chain never
 * sent is slashable.
 */
@NullMarked
package dev.mallard.chain;

import org.jspecify.annotations.NullMarked;
