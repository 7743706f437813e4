/**
 * The key-value layer: typed columns and atomic batches on RocksDB. It does not depend on any
 * particular record type.
 */
@NullMarked
package dev.mallard.store.kv;

import org.jspecify.annotations.NullMarked;
