package dev.mallard.replica;

import dev.mallard.stake.StakeTable;

/**
 * Detects changes of the local or remote validator set. Confined to one event loop, which polls it
 * at every tick.
 */
final class TableWatch {
  private final Topology topology;
  private StakeTable local;
  private StakeTable remote;

  TableWatch(Topology topology) {
    this.topology = topology;
    this.local = topology.localTable();
    this.remote = topology.remoteTable();
  }

  /** Returns whether the local or remote validator set has changed since the last poll. */
  boolean isNews() {
    StakeTable localBefore = local;
    StakeTable remoteBefore = remote;
    local = topology.localTable();
    remote = topology.remoteTable();
    return !local.equals(localBefore) || !remote.equals(remoteBefore);
  }
}
