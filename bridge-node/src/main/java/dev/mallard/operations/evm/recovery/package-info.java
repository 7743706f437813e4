/**
 * Finds entries that an Inbox accepted but the source never sent, and reverses their effects.
 *
 * <p>It rebuilds the Outbox's and the Inbox's histories from logs and call data. It checks the
 * Outbox's history against the accumulator and the Inbox's history for gaps, so that an RPC with
 * missing logs causes an error instead of a wrong result. The last delivery on which both histories
 * agree is the target of a rewind. The later deliveries identify the forged payouts and the signers
 * to slash.
 */
@NullMarked
package dev.mallard.operations.evm.recovery;

import org.jspecify.annotations.NullMarked;
