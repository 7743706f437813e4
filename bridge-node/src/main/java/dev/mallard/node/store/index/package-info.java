/**
 * The message index behind the explorer. No protocol guarantee depends on it, and it has no access
 * to the journal.
 *
 * <p>A bundle's messages are stored as one record, and each lifecycle stage as one record for a
 * range of messages, so that the index writes rows for each bundle and not for each message. One
 * thread applies queued updates without fsync, and updates are dropped when its queue is full, so
 * that indexing never slows the protocol. Only the newest messages are kept.
 */
@NullMarked
package dev.mallard.node.store.index;

import org.jspecify.annotations.NullMarked;
