/**
 * A node's data folder: one RocksDB database with the journal and the message index, and its
 * migrations ([G-3], docs/ARCHITECTURE.md).
 */
@NullMarked
package dev.mallard.store;

import org.jspecify.annotations.NullMarked;
