package dev.mallard.stake;

/**
 * One member of an RSM's validator set (docs/ARCHITECTURE.md). It is known by its bridge key, which
 * stays the same while its place in stake tables may change with each epoch.
 *
 * @param rsm whose validator set
 * @param key its bridge key's address
 */
public record ReplicaId(RsmId rsm, BridgeAddress key) implements Comparable<ReplicaId> {

  /** By RSM, then by key: within one stake table that is the order of its places. */
  @Override
  public int compareTo(ReplicaId other) {
    int byRsm = rsm.compareTo(other.rsm);
    return byRsm != 0 ? byRsm : key.compareTo(other.key);
  }

  /** {@code "31337/0x…"}; people read {@link StakeTable#nameOf}. */
  @Override
  public String toString() {
    return rsm + "/" + key;
  }
}
