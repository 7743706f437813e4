/**
 * Keys that an etcd cluster shares with another chain: a mirror, a reconciliation, or a contract.
 * {@link dev.mallard.chain.etcd.share.Rules} say which keys go which way.
 *
 * <p>The way of a write: {@code ChangeFeed} or {@code Snapshot} reads it, {@code Capture} sends it
 * in a {@code Batch} through its {@code Outlet}, the bridge carries that, and {@code Applier} hands
 * it to a {@code ChangeWriter}, which writes it in {@code Step}s, or stages it. {@code Versions}
 * decides between two writers. {@code Findings} keeps what people must know. All state is in etcd,
 * so any node can go on where another one died.
 */
@NullMarked
package dev.mallard.chain.etcd.share;

import org.jspecify.annotations.NullMarked;
