/**
 * Keeps the message index a projection of the local chain: turns the chain's events into facts,
 * finds what the index has not read, and fills those gaps in the background.
 *
 * <p>The package has no thread or clock of its own, and relaying never waits for it.
 *
 * <p>Each kind of gap has its own sources. Outcomes, receipts, delays, releases and retries come
 * from the local chain's events, for which one endpoint is trusted, as it is for new events.
 * Outgoing entries come from the local chain, and then from peers, and must match the Outbox's
 * accumulator. Incoming entries come from the journal, then from peers, and then from the arguments
 * of the Inbox's past calls, and must match the Inbox's accumulator.
 */
@NullMarked
package dev.mallard.node.index;

import org.jspecify.annotations.NullMarked;
