package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;

/**
 * The local and remote validator sets, as this node sees them. Replicas are identified by their
 * bridge keys; validator indices refer to the newest set.
 *
 * @param locals the local chain's validator sets, learned from the outgoing stream or the
 *     StakeRegistry
 * @param remotes the remote chain's validator sets, learned from the incoming stream or the local
 *     Inbox
 * @param key this node's bridge key
 */
public record Topology(EpochTables locals, EpochTables remotes, BridgeAddress key) {
  /**
   * Returns the initial topology of two RSMs, as seen by the local validator with index {@code
   * self}.
   */
  public static Topology of(StakeTable local, StakeTable remote, int self) {
    return new Topology(new EpochTables(local), new EpochTables(remote), local.keyOf(self));
  }

  /** Returns the newest local validator set. */
  public StakeTable localTable() {
    return locals.newest();
  }

  /** Returns the newest remote validator set. */
  public StakeTable remoteTable() {
    return remotes.newest();
  }

  /** Returns this node's replica id. */
  public ReplicaId self() {
    return new ReplicaId(localTable().rsm(), key);
  }

  /**
   * Returns whether a replica is a validator of either RSM in any retained epoch. A former
   * validator still has to certify and send the bundles of its epoch ([EPOCH-4]).
   */
  public boolean isValidator(ReplicaId replica) {
    return locals.isKnown(replica) || remotes.isKnown(replica);
  }

  /** Returns all replicas of the newest local validator set except this node. */
  public List<ReplicaId> localPeers() {
    return localTable().replicas().stream().filter(peer -> !peer.key().equals(key)).toList();
  }
}
