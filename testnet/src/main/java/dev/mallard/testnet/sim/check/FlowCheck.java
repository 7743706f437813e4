package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks the bounds of congestion control, which hold whatever Byzantine replicas do. They limit
 * the congestion window's size ([FLOW-1]), how long the window delays a bundle ([FLOW-2]), and how
 * long a sender assumes that a late bundle is only waiting in a queue and is not lost ([FLOW-3]).
 */
final class FlowCheck extends PairCheck {
  private static final long PROBE_MILLIS = 3_000;

  /** One sender's history since its last start. */
  private static final class History {
    final NavigableMap<Long, Long> builtAt = new TreeMap<>();
    final NavigableMap<Long, Long> inFlightAt = new TreeMap<>();
    long admitted;
    long admittedAt;
    long resendable;

    /** The highest bundle that any ack has shown as held. */
    long shown;
  }

  private final History[] histories;
  private final C3bParameters c3b;
  private final boolean hasFixedValidators;

  /** The time within which an event loop acts on a deadline. */
  private final long slackMillis;

  FlowCheck(ChainPair pair) {
    super(pair);
    this.c3b = plan.c3b();
    this.hasFixedValidators = plan.hasFixedValidators();
    this.slackMillis = 2L * (c3b.tickMillis() + plan.machine().lagMillis());
    this.histories = new History[plan.nodes()];
    Arrays.setAll(histories, _ -> new History());
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    histories[replica.node()] = new History();
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    if (write instanceof StoreWrite.Outbound built) {
      histories[replica.node()].builtAt.put(built.header().sequence(), now());
    }
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    BridgeReplica running = from.replica();
    if (hasFixedValidators
        && running != null
        && from.isLocal(to)
        && message instanceof PeerMessage.AttestationMessage(var signed)) {
      long sequence = signed.attestation().sequence();
      check(
          Clause.FLOW_1,
          sequence <= running.source().core().admitted(),
          () -> text("%s attests bundle %s beyond its congestion window", from.name(), sequence));
    }
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (message instanceof PeerMessage.AckMessage ack) {
      History history = histories[to.node()];
      long cumulative = Math.clamp(ack.ack().cumulative(), 0, C3bParameters.SEQUENCE_MAX);
      history.shown =
          Math.max(history.shown, cumulative + BitSet.valueOf(ack.phi().words()).length());
    }
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    StreamSender sender = running.source().core();
    // Record this even while the stream is halted, because bundles that were built before a halt
    // can still be certified, and so be in flight.
    if (sender.inFlight() > 0) {
      histories[replica.node()].inFlightAt.putIfAbsent(sender.quacked() + sender.inFlight(), now());
    }
    if (hasFixedValidators && running.source().status().halted().isEmpty()) {

      checkSize(replica, sender);
      checkHeldBack(replica, sender, histories[replica.node()]);
      checkQueued(replica, sender, histories[replica.node()].inFlightAt);
      checkResendable(replica, sender, histories[replica.node()]);
    }
  }

  private void checkSize(SimReplica replica, StreamSender sender) {
    int size = sender.congestionWindow();
    int floor =
        Math.min(c3b.windowBundles(), Math.max(16, 3 * plan.table(1 - replica.side()).size()));
    long ceiling = Math.max(floor, c3b.windowBundles() / 16) + sender.quacked();
    check(
        Clause.FLOW_1,
        size >= floor && size <= ceiling,
        () ->
            text(
                "%s has a window of %s bundles, not %s to %s",
                replica.name(), size, floor, ceiling));
  }

  private void checkHeldBack(SimReplica replica, StreamSender sender, History history) {
    if (sender.admitted() > history.admitted) {
      history.admitted = sender.admitted();
      history.admittedAt = now();
    }
    Map.Entry<Long, Long> next = history.builtAt.higherEntry(history.admitted);
    if (next != null) {
      long due =
          Math.min(
              Math.max(next.getValue(), history.admittedAt) + PROBE_MILLIS,
              next.getValue() + 10L * c3b.lossTimeoutMillisMax());
      check(
          Clause.FLOW_2,
          now() <= due + slackMillis,
          () ->
              text(
                  "%s still holds back bundle %s, due at %s ms",
                  replica.name(), next.getKey(), due));
    }
  }

  /**
   * Checks that a bundle deep in a backlog is not resent early. If at least eight undelivered
   * bundles precede it, and no ack shows a later one, it must wait three minimum loss timeouts, or
   * the maximum timeout if that is shorter.
   */
  private void checkResendable(SimReplica replica, StreamSender sender, History history) {
    long last = sender.resendable();
    boolean isDeepInBacklog = last - Math.max(sender.quacked(), history.shown) > 8;
    if (last > history.resendable && isDeepInBacklog && replica.incarnation() == 1) {
      long waited = now() - history.inFlightAt.tailMap(last, true).firstEntry().getValue();
      check(
          Clause.FLOW_3,
          waited >= Math.min(3L * c3b.lossTimeoutMillisMin(), c3b.lossTimeoutMillisMax()),
          () ->
              text(
                  "%s may resend queued bundle %s after only %s ms", replica.name(), last, waited));
    }
    history.resendable = last;
  }

  private void checkQueued(
      SimReplica replica, StreamSender sender, NavigableMap<Long, Long> inFlightAt) {
    if (sender.inFlight() == 0) {
      return;
    }
    Map.Entry<Long, Long> next =
        inFlightAt.higherEntry(Math.max(sender.quacked(), sender.resendable()));
    if (next != null) {
      check(
          Clause.FLOW_3,
          now() - next.getValue() <= c3b.lossTimeoutMillisMax() + slackMillis,
          () ->
              text(
                  "%s has presumed bundle %s queued since %s ms",
                  replica.name(), next.getKey(), next.getValue()));
    }
  }
}
