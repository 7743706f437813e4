package dev.mallard.testnet.robustness;

/** The faults that {@link FaultInjector} can inject. */
enum Fault {
  KILL_PRIMARY_MEMBER,
  KILL_COPY_MEMBER,
  /** Kills all members, and starts them again at once. */
  RESTART_PRIMARY_MEMBERS,
  RESTART_COPY_MEMBERS,
  /** Kills one node, most often the leader. */
  KILL_PRIMARY_NODE,
  KILL_COPY_NODE,
  KILL_ALL_COPY_NODES,
  COMPACT_PRIMARY,
  COMPACT_COPY,
  /** Kills the primary's nodes, compacts changes that they have not read, and starts them again. */
  COMPACT_UNSENT_CHANGES,
  /** Raises the {@code NOSPACE} alarm through etcd's API. */
  PRIMARY_ALARM,
  /** Exceeds the copy's quota with other keys, and deletes them. Its nodes must clear the alarm. */
  COPY_ALARM,
  /** Writes more to the primary than the copy has room for. */
  FULL_COPY,
  /**
   * Leaves the copy little free quota for a snapshot, which it must first store in a staging area
   * and then apply.
   */
  SNAPSHOT_INTO_TIGHT_COPY,
  /** Deletes more in one transaction than fits into a batch. */
  LARGE_DELETION,
  RESYNCHRONIZE;

  /**
   * Returns whether the fault kills all nodes of the primary, which then looks lost for a while.
   */
  boolean disconnectsPrimary() {
    return this == COMPACT_UNSENT_CHANGES || this == SNAPSHOT_INTO_TIGHT_COPY;
  }
}
