package dev.mallard.replica;

import dev.mallard.stake.StakeTable;

/**
 * Detects changes of the local or remote validator set. Confined to one event loop, which polls it
 * at every tick.
 */
final class ValidatorSetMonitor {
  private final Topology topology;
  private StakeTable local;
  private StakeTable remote;

  ValidatorSetMonitor(Topology topology) {
    this.topology = topology;
    this.local = topology.localTable();
    this.remote = topology.remoteTable();
  }

  /** Returns whether the local or remote validator set has changed since the last poll. */
  boolean poll() {
    StakeTable localBefore = local;
    StakeTable remoteBefore = remote;
    local = topology.localTable();
    remote = topology.remoteTable();
    return !local.equals(localBefore) || !remote.equals(remoteBefore);
  }
}
