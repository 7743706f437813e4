package dev.mallard.c3b;

import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The replicas that one source replica suspects to be down ([DLV-5]). Other replicas may disagree,
 * so a suspicion only shortens waits. A wrong one costs a duplicate transmission, or the wait for
 * loss detection ([LOSS-1]) that would be needed without suspicions too.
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
   * Returns the pair that transmits a bundle instead: the first sender and the first receiver in
   * its resend order, from those of {@code pair} on, that are not suspected. It never returns to an
   * earlier replica, so peers that keep reconnecting cannot cause endless transmissions.
   *
   * @param pair an element of {@code resendOrder}, or an earlier result of this method
   * @param resendOrder the bundle's resend order ([SCHED-3])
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
