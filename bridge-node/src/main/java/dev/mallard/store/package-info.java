/**
 * What must survive: RocksDB, one column family a kind of record, group commit, recovery ([G-3],
 * docs/ARCHITECTURE.md).
 */
@NullMarked
package dev.mallard.store;

import org.jspecify.annotations.NullMarked;
