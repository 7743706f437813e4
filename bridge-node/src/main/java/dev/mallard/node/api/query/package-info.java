/**
 * Runs blocking reads of the message index and the chains off the event loop, within rate and queue
 * limits.
 *
 * <p>One thread serves all HTTP connections, so it must never wait for a disk or an RPC endpoint. A
 * read that exceeds a limit is refused with status 429 or 503 instead of being queued, which bounds
 * memory and the load on the chains ([G-4]).
 */
@NullMarked
package dev.mallard.node.api.query;

import org.jspecify.annotations.NullMarked;
