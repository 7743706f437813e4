/** The key-value layer: typed columns and atomic batches on RocksDB. It knows no kind of record. */
@NullMarked
package dev.mallard.store.kv;

import org.jspecify.annotations.NullMarked;
