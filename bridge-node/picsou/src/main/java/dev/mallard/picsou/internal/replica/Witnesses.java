package dev.mallard.picsou.internal.replica;

import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.function.Predicate;

/** Decides whether the replicas that report something include a correct one. */
public final class Witnesses {
  private Witnesses() {}

  /** Returns whether the witnesses hold r + 1 of a validator set's stake. */
  public static boolean suffice(StakeTable validators, Predicate<ReplicaId> isWitness) {
    StakeTally tally = new StakeTally(validators);
    for (int i = 0; i < validators.size(); i++) {
      if (isWitness.test(validators.replica(i))) {
        tally.add(i);
      }
    }
    return new Quorum(validators).isFact(tally.stake());
  }
}
