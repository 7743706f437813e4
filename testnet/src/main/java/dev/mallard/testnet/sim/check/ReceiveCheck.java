package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Checks the destination replicas: accepted bundles are genuine ([G-1], [RECV-1]), acks cover only
 * bundles that are on disk or finally executed ([G-3], [ACK-1], [RECV-3]), and acknowledged bundles
 * survive any crash.
 */
final class ReceiveCheck extends PairCheck {
  private final HeldBundles[] held;
  private final long[] acked;
  private final long[] executed;
  private final long[] dropped;

  ReceiveCheck(ChainPair pair) {
    super(pair);
    int nodes = plan.nodes();
    this.held = new HeldBundles[nodes];
    this.acked = new long[nodes];
    this.executed = new long[nodes];
    this.dropped = new long[nodes];
    Arrays.setAll(held, _ -> new HeldBundles());
  }

  /** Returns the bundles that a node holds durably. */
  HeldBundles heldOf(int node) {
    return held[node];
  }

  @Override
  public void onCommit(SimReplica replica, List<StoreWrite> writes) {
    for (StoreWrite write : writes) {
      switch (write) {
        case StoreWrite.Inbound inbound -> onInbound(replica, inbound.bundle());
        case StoreWrite.InboundExecuted done -> onExecuted(replica, done);
        case StoreWrite.InboundDropped dropped -> onDropped(replica, dropped.sequence());
        default -> {}
      }
    }
    checkDiskBounded(replica);
  }

  /**
   * Checks that the replica keeps no more executed bundles than the retention setting allows;
   * otherwise disk usage would grow without bound.
   */
  private void checkDiskBounded(SimReplica replica) {
    int node = replica.node();
    check(
        Clause.G_4,
        dropped[node] >= executed[node] - retained(),
        () ->
            text(
                "%s keeps bundles from %s on, executed is %s",
                replica.name(), dropped[node], executed[node]));
  }

  private void onInbound(SimReplica replica, CertifiedBundle bundle) {
    BundleHeader header = bundle.header();
    check(
        Clause.G_1,
        pair.bundles(1 - replica.side()).isGenuine(header),
        () -> replica.name() + " takes a bundle that was never transmitted: " + header);
    check(
        Clause.RECV_1,
        pair.verifier(replica.side()).isValid(bundle.proof()),
        () -> replica.name() + " takes bundle " + header.sequence() + " without certificate");
    count(Clause.RECV_3);
    held[replica.node()].hold(header.sequence());
    pair.trace().logWithoutText(Trace.Kind.HELD, replica.node(), header.sequence());
  }

  private void onExecuted(SimReplica replica, StoreWrite.InboundExecuted done) {
    long finalized = pair.contracts(replica.side()).inboxFinalized().sequence();
    check(
        Clause.GC_3,
        done.sequence() <= finalized,
        () ->
            text(
                "%s writes down bundle %s as executed, the finalized Inbox has %s",
                replica.name(), done.sequence(), finalized));
    executed[replica.node()] = Math.max(executed[replica.node()], done.sequence());
    held[replica.node()].execute(done.sequence());
  }

  private void onDropped(SimReplica replica, long sequence) {
    dropped[replica.node()] = Math.max(dropped[replica.node()], sequence);
    check(
        Clause.GC_1,
        sequence <= 0 || sequence + retained() <= executed[replica.node()],
        () ->
            text(
                "%s drops up to %s, executed is %s",
                replica.name(), sequence, executed[replica.node()]));
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.AckMessage ack) {
      onAck(from, ack);
    }
  }

  private void onAck(SimReplica from, PeerMessage.AckMessage ack) {
    HeldBundles bundles = held[from.node()];
    bundles.execute(pair.contracts(from.side()).inboxFinalized().sequence());
    long p = ack.ack().cumulative();
    check(
        Clause.G_3,
        p <= bundles.upTo(),
        () ->
            from.name()
                + " acknowledges bundle "
                + p
                + ", but its disk holds only up to "
                + bundles.upTo());
    acked[from.node()] = Math.max(acked[from.node()], p);
    check(
        Clause.ACK_1,
        ack.phi().length() <= plan.c3b().phiBits() && isPhiListAccurate(bundles, ack),
        () ->
            from.name()
                + " sends a phi-list that is too long or claims missing bundles: "
                + p
                + " "
                + ack.phi());
    check(
        Clause.G_6,
        pair.isSigned(from, ack.ack()),
        () -> from.name() + " sends an ack with an invalid signature");
  }

  private static boolean isPhiListAccurate(HeldBundles bundles, PeerMessage.AckMessage ack) {
    for (int i = 0; i < ack.phi().length(); i++) {
      if (ack.phi().isHeld(i) && !bundles.isHeld(ack.ack().cumulative() + 1 + i)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    HeldBundles bundles = held[replica.node()];
    bundles.execute(destination.executedSequence());
    destination.held().forEach(header -> bundles.hold(header.sequence()));
    HeldBundles recovered = new HeldBundles();
    recovered.execute(destination.executedSequence());
    destination.held().forEach(header -> recovered.hold(header.sequence()));
    recovered.execute(pair.contracts(replica.side()).inboxFinalized().sequence());
    check(
        Clause.G_3,
        acked[replica.node()] <= recovered.upTo(),
        () ->
            text(
                "%s had acknowledged bundle %s, but recovered only up to %s",
                replica.name(), acked[replica.node()], recovered.upTo()));
    long dropped = destination.executedSequence() - retained();
    check(
        Clause.CATCH_1,
        destination.held().stream().allMatch(header -> header.sequence() > dropped),
        () ->
            text(
                "%s loads bundles at start-up that it should have pruned (up to %s); %s loaded in"
                    + " total",
                replica.name(), dropped, destination.held().size()));
  }

  /**
   * Returns how many executed bundles a replica retains. The last one is always kept, because it
   * serves as a checkpoint.
   */
  private int retained() {
    return Math.max(1, plan.retentionBundles());
  }

  /**
   * A checker's record of which incoming bundles one replica has stored on disk. Bundles that the
   * local chain has executed count as stored.
   */
  static final class HeldBundles {
    private final BitSet bundles = new BitSet();
    private long executed;

    void hold(long sequence) {
      bundles.set(Math.toIntExact(sequence));
    }

    /**
     * Records that the local chain has executed all bundles up to the given one, in finalized
     * blocks.
     */
    void execute(long sequence) {
      executed = Math.max(executed, sequence);
    }

    boolean isHeld(long sequence) {
      return sequence <= executed || (sequence < Integer.MAX_VALUE && bundles.get((int) sequence));
    }

    /** Returns the highest number up to which every bundle is held or executed. */
    long upTo() {
      int gap = bundles.nextClearBit(Math.toIntExact(executed) + 1);
      return gap - 1L;
    }
  }
}
