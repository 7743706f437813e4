/**
 * The journal, which stores the records that safety depends on: the attestations that this replica
 * has signed, bundles, and each stream's quacked and executed positions. It provides group commit
 * and crash recovery ([G-3], [CERT-1]).
 *
 * <p>A replica sends an ack or an attestation only after its record is synced, so a crash cannot
 * make it lose an acknowledged bundle or double-sign. Concurrent commits share one fsync. The write
 * logic has no thread or clock of its own, so the simulator runs the same code as the node.
 */
@NullMarked
package dev.mallard.picsou.internal.journal;

import org.jspecify.annotations.NullMarked;
