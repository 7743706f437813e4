package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.testnet.sim.world.Pair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Who may carry a bundle in the place of others ([DLV-5]): who had no connection with any of those
 * before it in the walk, some time since the bundle was final.
 */
final class Substitutes {
  /** An idle loop looks so rarely that somebody may have come back meanwhile. */
  private static final long LOOK_MILLIS = 2 * SimReplica.IDLE_TICK_MILLIS;

  private final Pair pair;
  private final List<TransmissionSchedule> schedules;

  Substitutes(Pair pair, List<TransmissionSchedule> schedules) {
    this.pair = pair;
    this.schedules = schedules;
  }

  /** Whether the two stand in for the pair that was to carry the bundle first. */
  boolean isSubstitute(SimReplica from, int to, long sequence) {
    int side = from.side();
    SendPair ends = new SendPair(from.index(), pair.plan().indexOf(to));
    List<SendPair> walk = schedules.get(side).pairs(sequence);
    long since = pair.bundles(side).finalizedAt(sequence) - LOOK_MILLIS;
    return !ends.equals(walk.getFirst())
        && isNext(from, side, ends.sender(), walk, SendPair::sender, since)
        && isNext(from, 1 - side, ends.receiver(), walk, SendPair::receiver, since);
  }

  private boolean isNext(
      SimReplica from,
      int side,
      int replica,
      List<SendPair> walk,
      ToIntFunction<SendPair> end,
      long since) {
    return walk.stream().mapToInt(end).anyMatch(each -> each == replica)
        && walk.stream()
            .mapToInt(end)
            .takeWhile(each -> each != replica)
            .map(each -> pair.plan().nodeOf(side, each))
            .allMatch(each -> pair.lastGone(from.node(), each) >= since);
  }
}
