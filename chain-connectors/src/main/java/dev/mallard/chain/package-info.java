/**
 * The operations that the bridge needs from a replicated state machine, independent of any chain
 * family: follow finalized blocks, read the Outbox, read the Inbox and submit deliveries
 * (docs/ARCHITECTURE.md). Each chain family has its own sub-package.
 */
@NullMarked
package dev.mallard.chain;

import org.jspecify.annotations.NullMarked;
