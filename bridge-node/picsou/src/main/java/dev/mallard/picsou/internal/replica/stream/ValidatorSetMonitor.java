package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.stake.StakeTable;

/**
 * Detects changes of the local or remote validator set. Confined to one event loop, which polls it
 * at every tick.
 */
public final class ValidatorSetMonitor {
  private final Topology topology;
  private StakeTable local;
  private StakeTable remote;

  public ValidatorSetMonitor(Topology topology) {
    this.topology = topology;
    this.local = topology.localTable();
    this.remote = topology.remoteTable();
  }

  /** Returns whether the local or remote validator set has changed since the last poll. */
  public boolean poll() {
    StakeTable localBefore = local;
    StakeTable remoteBefore = remote;
    local = topology.localTable();
    remote = topology.remoteTable();
    return !local.equals(localBefore) || !remote.equals(remoteBefore);
  }
}
