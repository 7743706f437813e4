package dev.mallard.stake;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The validator sets of one RSM, by epoch ([EPOCH-1]). Callers should look a set up each time
 * instead of caching it, because a new epoch can start while the node runs. Implementations are
 * thread-safe.
 */
public interface StakeTables {
  /** Returns the validator set of an epoch, or empty if this node does not know it. */
  Optional<StakeTable> of(Epoch epoch);

  /**
   * Returns the validator set of {@code epoch}, provided that it certifies {@code bundle}. The
   * result is empty if the epoch is unknown, ended before that bundle, or starts after it. The
   * default implementation ignores {@code bundle}.
   */
  default Optional<StakeTable> of(Epoch epoch, long bundle) {
    return of(epoch);
  }

  /** Returns whether the validator set of an epoch is still trusted ([EPOCH-5]). */
  default boolean isBelieved(Epoch epoch) {
    return true;
  }

  /**
   * Returns the validator set of {@code epoch}, provided that it may attest to {@code bundle}. A
   * bundle may be attested by the set of its own epoch or by a later set, because a later set
   * re-signs the bundle once the original set is no longer trusted ([EPOCH-8]). The result is empty
   * if the set is unknown or not trusted, or if its epoch ended before the bundle.
   */
  default Optional<StakeTable> signers(Epoch epoch, long bundle) {
    return of(epoch, bundle);
  }

  /** Returns the newest known validator set. */
  StakeTable newest();

  /** Returns all retained validator sets, oldest first. */
  List<StakeTable> known();

  /**
   * Returns the replicas that belong to a retained validator set but not to the newest one, the
   * most recently departed first.
   */
  default List<ReplicaId> former() {
    Set<ReplicaId> former = new LinkedHashSet<>();
    known().reversed().forEach(table -> former.addAll(table.replicas()));
    newest().replicas().forEach(former::remove);
    return List.copyOf(former);
  }

  /** Returns an instance with a single validator set that never changes. */
  static StakeTables only(StakeTable table) {
    return these(List.of(table));
  }

  /**
   * Returns an instance with a fixed list of validator sets.
   *
   * @param tables the validator sets, oldest first
   */
  static StakeTables these(List<StakeTable> tables) {
    return new StakeTables() {
      @Override
      public Optional<StakeTable> of(Epoch epoch) {
        return tables.stream().filter(table -> table.epoch().equals(epoch)).findFirst();
      }

      @Override
      public StakeTable newest() {
        return tables.getLast();
      }

      @Override
      public List<StakeTable> known() {
        return tables;
      }
    };
  }
}
