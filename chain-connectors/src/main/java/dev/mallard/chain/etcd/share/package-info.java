/**
 * Replicates keys between an etcd cluster and another chain: one way to a standby cluster (a
 * mirror's copy), both ways between two clusters, or to and from a contract. {@link
 * dev.mallard.chain.etcd.share.Rules} define which keys replicate in which direction.
 *
 * <p>A write takes this path. {@code ChangeFeed} or {@code Snapshot} reads it, and {@code
 * ChangeCapture} sends it in a {@code Batch} through its {@code LedgerSender}. The bridge delivers
 * the batch. {@code Applier} passes it to a {@code ChangeWriter}, which either stores it until the
 * rest of its snapshot or transaction arrives, or writes it in one or more transactions ({@code
 * PendingWrites}). {@code ConflictResolver} resolves conflicts between two writers, and {@code
 * Findings} records problems for the operator. The progress of sending and applying is stored in
 * etcd, so any node can resume after another has crashed.
 */
@NullMarked
package dev.mallard.chain.etcd.share;

import org.jspecify.annotations.NullMarked;
