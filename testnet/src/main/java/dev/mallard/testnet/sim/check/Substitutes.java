package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Decides which replicas may carry a bundle in place of its scheduled pair ([DLV-5]). A replica
 * qualifies if the sender has been disconnected from each replica before it in the resend order, at
 * some time since the bundle was finalized.
 */
final class Substitutes {
  /**
   * The tolerance for an idle event loop, which polls so rarely that a peer may have reconnected in
   * the meantime.
   */
  private static final long POLL_LAG_MILLIS = 2 * SimReplica.IDLE_TICK_MILLIS;

  private Substitutes() {}

  /**
   * Returns whether the sender and receiver are valid substitutes for the bundle's first scheduled
   * pair.
   */
  static boolean isSubstitute(SimReplica from, int to, long sequence) {
    ChainPair pair = from.pair();
    int side = from.side();
    SendPair ends = new SendPair(from.index(), pair.plan().indexOf(to));
    List<SendPair> resendOrder = pair.schedule(side).pairs(sequence);
    long since = pair.bundles(side).finalizedAt(sequence) - POLL_LAG_MILLIS;
    return !ends.equals(resendOrder.getFirst())
        && isNext(from, side, ends.sender(), resendOrder, SendPair::sender, since)
        && isNext(from, 1 - side, ends.receiver(), resendOrder, SendPair::receiver, since);
  }

  private static boolean isNext(
      SimReplica from,
      int side,
      int replica,
      List<SendPair> resendOrder,
      ToIntFunction<SendPair> end,
      long since) {
    return resendOrder.stream().mapToInt(end).anyMatch(each -> each == replica)
        && resendOrder.stream()
            .mapToInt(end)
            .takeWhile(each -> each != replica)
            .map(each -> from.pair().plan().nodeOf(side, each))
            .allMatch(each -> from.pair().lastDisconnectedAt(from.node(), each) >= since);
  }
}
