package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The replicas that one replica suspects to be down ([DLV-5]). A bundle whose sender or receiver is
 * suspected is reassigned at once, without waiting for loss detection ([LOSS-1]). Replicas need not
 * agree on their suspicions: at worst a bundle is sent twice, or no replica sends it until it is
 * detected as lost.
 *
 * @param locals the suspected replicas' indices in the source's validator set
 * @param remotes the suspected replicas' indices in the destination's validator set
 */
record SuspectedPeers(Set<Integer> locals, Set<Integer> remotes) {
  /**
   * Returns the suspicions for a stream from {@code source} to {@code destination}. Replicas in
   * neither set are ignored.
   */
  static SuspectedPeers of(Set<ReplicaId> down, StakeTable source, StakeTable destination) {
    return new SuspectedPeers(indices(down, source), indices(down, destination));
  }

  private static Set<Integer> indices(Set<ReplicaId> down, StakeTable table) {
    return down.stream()
        .flatMapToInt(replica -> table.indexOf(replica).stream())
        .boxed()
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether the pair's sender or receiver is suspected, so that waiting for its
   * transmission is pointless.
   */
  boolean isBroken(SendPair pair) {
    return locals.contains(pair.sender()) || remotes.contains(pair.receiver());
  }

  /**
   * Returns the pair that replaces {@code pair} for a bundle. The sender is the first unsuspected
   * sender in {@code resendOrder}, searching from the position of the current sender; if there is
   * none, it stays the same. The receiver is chosen in the same way. The search never goes
   * backwards, so peers that keep reconnecting cannot cause endless transmissions.
   *
   * @param pair the bundle's current pair; its sender or receiver is kept if it does not occur in
   *     {@code resendOrder}, which can happen for a bundle of an earlier epoch
   * @param resendOrder the pairs that the schedule assigns to the bundle's successive transmissions
   *     ([SCHED-3])
   */
  SendPair substitute(SendPair pair, List<SendPair> resendOrder) {
    return new SendPair(
        next(pair.sender(), resendOrder, SendPair::sender, locals::contains),
        next(pair.receiver(), resendOrder, SendPair::receiver, remotes::contains));
  }

  private static int next(
      int current, List<SendPair> resendOrder, ToIntFunction<SendPair> end, IntPredicate isDown) {
    return resendOrder.stream()
        .mapToInt(end)
        .dropWhile(replica -> replica != current)
        .filter(replica -> !isDown.test(replica))
        .findFirst()
        .orElse(current);
  }
}
