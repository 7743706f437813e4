package dev.mallard.stake;

/**
 * Identifies a member of an RSM's validator set (docs/internals/ARCHITECTURE.md) by its bridge key.
 * The key stays the same across epochs, whereas the member's index may change.
 *
 * @param rsm the RSM that the replica validates
 * @param key the address of the replica's bridge key
 */
public record ReplicaId(RsmId rsm, BridgeAddress key) implements Comparable<ReplicaId> {

  /**
   * Orders by RSM, then by key. Validator sets read from a chain are sorted by key, so within such
   * a set this is also the index order.
   */
  @Override
  public int compareTo(ReplicaId other) {
    int byRsm = rsm.compareTo(other.rsm);
    return byRsm != 0 ? byRsm : key.compareTo(other.key);
  }

  /**
   * Returns text such as {@code "31337/0x…"}. For output that users read, prefer {@link
   * StakeTable#nameOf}.
   */
  @Override
  public String toString() {
    return rsm + "/" + key;
  }
}
