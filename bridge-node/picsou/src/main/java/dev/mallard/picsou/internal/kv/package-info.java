/**
 * The key-value layer: typed columns and atomic batches on RocksDB. It does not depend on any
 * particular record type.
 *
 * <p>The journal writes through the {@code RecordStore} interface, so that the simulator can
 * replace RocksDB with an in-memory disk. The records of a typed column carry a format version and
 * are checked when read, so damage is reported as an error. After one failed write, a store rejects
 * all later writes ([G-3]).
 */
@NullMarked
package dev.mallard.picsou.internal.kv;

import org.jspecify.annotations.NullMarked;
