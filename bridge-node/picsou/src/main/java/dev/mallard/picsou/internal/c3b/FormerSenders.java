package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;

/**
 * The transmission schedule for the bundles of an earlier epoch ([EPOCH-3]), with senders
 * translated to their indices in the current validator set.
 *
 * @param formerSet the source's validator set in that epoch
 * @param currentSet the source's current validator set
 * @param self this replica
 * @param schedule the schedule between {@code formerSet} and the destination's current validator
 *     set
 */
record FormerSenders(
    StakeTable formerSet, StakeTable currentSet, ReplicaId self, Schedule schedule) {
  /**
   * The placeholder that a {@code SendPair} has in place of a sender index if the sender is this
   * replica and has left the validator set.
   */
  static final int SELF_GONE = -1;

  /**
   * The placeholder that a {@code SendPair} has in place of a sender index if the sender has left
   * the validator set and is not this replica.
   */
  private static final int OTHER_GONE = -2;

  boolean isForEpoch(Epoch epoch) {
    return formerSet.epoch().equals(epoch);
  }

  SendPair firstPair(long sequence) {
    return toCurrentIndices(schedule.firstPair(sequence));
  }

  List<SendPair> pairs(long sequence) {
    return schedule.pairs(sequence).stream().map(this::toCurrentIndices).toList();
  }

  private SendPair toCurrentIndices(SendPair pair) {
    ReplicaId sender = formerSet.replica(pair.sender());
    int gone = sender.equals(self) ? SELF_GONE : OTHER_GONE;
    return new SendPair(currentSet.indexOf(sender).orElse(gone), pair.receiver());
  }
}
