package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.StreamReceiver;
import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.testnet.sim.chain.RpcFault;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;

/**
 * Checks that the bundles a replica has in flight, and those it stores ahead of execution, stay
 * within the configured limits ([G-4], [SEND-2]). Between restarts, its highest quacked, stored and
 * executed bundle numbers must never decrease, and the executed number must not exceed the stored
 * one ([G-7]). An honest replica may halt a stream only after a disk failure, or when its RPC
 * endpoint contradicts a finalized block.
 */
final class BoundsCheck extends PairCheck {
  private final long[] quacked;
  private final long[] held;
  private final long[] executed;

  BoundsCheck(ChainPair pair) {
    super(pair);
    int nodes = plan.nodes();
    this.quacked = new long[nodes];
    this.held = new long[nodes];
    this.executed = new long[nodes];
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    quacked[replica.node()] = 0;
    held[replica.node()] = 0;
    executed[replica.node()] = 0;
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    int node = replica.node();
    StreamSender sender = running.source().core();
    StreamReceiver receiver = running.destination().core();
    int window = plan.c3b().windowBundles();
    check(
        Clause.G_4,
        sender.inFlight() <= window
            && receiver.held() <= receiver.executed() + plan.c3b().heldAheadBundles() + window,
        () ->
            text(
                "%s exceeds a window: %s bundles in flight, held up to %s, executed up to %s",
                replica.name(), sender.inFlight(), receiver.held(), receiver.executed()));
    check(
        Clause.G_7,
        sender.quacked() >= quacked[node]
            && receiver.held() >= held[node]
            && receiver.executed() >= executed[node]
            && receiver.executed() <= receiver.held(),
        () ->
            replica.name()
                + ": the quacked, held or executed number decreased, or executed exceeds held");
    quacked[node] = sender.quacked();
    held[node] = receiver.held();
    executed[node] = receiver.executed();
  }

  /**
   * Returns whether the replica's RPC is, or recently was, on a wrong fork. The recent past counts
   * because a slow event loop may handle a response from that fork after the RPC has recovered.
   */
  private boolean wasOnWrongFork(SimReplica replica) {
    long now = now();
    return plan.faults().stream()
        .anyMatch(fault ->
            fault instanceof Fault.Rpc rpc
                && rpc.kind() == RpcFault.BREAKS_FINALITY
                && rpc.node() == replica.node()
                && rpc.from() <= now
                && now - plan.machine().lagMillis() <= Math.min(rpc.to(), plan.healAtMillis()));
  }

  @Override
  public void onHalt(SimReplica replica, Throwable cause) {
    boolean hasDiskFailed = cause instanceof StoreException && replica.process().disk().isFailing();
    if (!hasDiskFailed && !wasOnWrongFork(replica)) {
      throw new Violation("HALT", replica.name() + " halts a stream: " + cause);
    }
  }
}
