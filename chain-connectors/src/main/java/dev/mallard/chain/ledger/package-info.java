/**
 * Connects RSMs without contracts: clusters, logs and applications that keep an append-only log,
 * called a ledger. {@link dev.mallard.chain.ledger.LedgerConnector} records in that log what the
 * Outbox and the Inbox record elsewhere: sent entries, accepted deliveries, and the state of each
 * stream. A new kind of ledger needs only an implementation of {@link
 * dev.mallard.chain.ledger.Ledger}; see {@code docs/integrate/CONNECTORS.md}.
 *
 * <p>A writer changes the ledger's state by appending the block with the next number, which fails
 * if that block already exists. That compare-and-set orders concurrent writers, and the loser
 * rebuilds its block on the new head. Each block repeats the state of all streams, so that old
 * blocks can be pruned. Nothing verifies a block, so every writer of a ledger is trusted.
 */
@NullMarked
package dev.mallard.chain.ledger;

import org.jspecify.annotations.NullMarked;
