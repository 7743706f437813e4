/**
 * The message index behind the explorer. No protocol guarantee depends on it, and it has no access
 * to the journal.
 *
 * <p>Each message is stored once, and each lifecycle stage is stored as one record for a range of
 * messages, so that stage updates cost a write per bundle and not per message. One thread applies
 * queued updates without fsync, and updates are dropped when its queue is full, so that indexing
 * never slows the protocol. Only the newest messages are kept.
 */
@NullMarked
package dev.mallard.store.index;

import org.jspecify.annotations.NullMarked;
