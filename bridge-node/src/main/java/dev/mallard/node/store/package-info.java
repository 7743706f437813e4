/**
 * A node's data folder: one RocksDB database with the journal and the message index, and its
 * migrations ([G-3], docs/internals/ARCHITECTURE.md).
 *
 * <p>The journal holds the records that safety depends on, and is synced before the node acts on
 * them. The index only serves queries, and is written without fsync. A folder that is damaged or
 * belongs to another replica is refused and never repaired, because losing the record of what a
 * validator has signed could make it double-sign.
 */
@NullMarked
package dev.mallard.node.store;

import org.jspecify.annotations.NullMarked;
