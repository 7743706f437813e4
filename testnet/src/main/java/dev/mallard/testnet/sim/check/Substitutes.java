package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Decides which replicas may send or receive a bundle in place of its first pair, the sender and
 * receiver that are scheduled for its first transmission ([DLV-5]). The schedule lists each
 * bundle's senders and receivers in order. A replica may act as a substitute only if all replicas
 * before it in that list have been disconnected from the sender at some time since shortly before
 * the bundle was finalized.
 */
final class Substitutes {
  /**
   * How long before a bundle's finalization a disconnection may have ended and still justify
   * sending in place of the peer. An idle event loop checks its connections rarely, so it notices a
   * reconnection late.
   */
  static final long POLL_LAG_MILLIS = 2 * SimReplica.IDLE_TICK_MILLIS;

  private Substitutes() {}

  /**
   * Returns whether {@code from} may send the bundle to {@code to} in place of the scheduled first
   * sender and receiver, because the replicas scheduled before them were disconnected.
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
