package dev.mallard.testnet.sim.check;

import dev.mallard.chain.Delivery;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.testnet.sim.chain.BlockProduction;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;

/**
 * Checks that a replica does not pay twice for a delivery that it submitted just before a crash
 * ([DLV-2]). After a restart, the replica does not know which transactions it sent. It must
 * therefore normally wait {@code takeoverBlocks} blocks, enough for a pending transaction to
 * execute, before it submits the same entries again. The rule applies only until the Inbox accepts
 * another delivery. Replicas with RPC faults and chains with reorgs are exempt, because the replica
 * may then see an outdated Inbox state.
 */
final class SubmissionCheck extends PairCheck {
  /**
   * One replica's submissions: the highest entry index that it has submitted so far, and a snapshot
   * from its latest start. The snapshot holds that index, the time, the latest block and the last
   * bundle that the Inbox had accepted.
   */
  private static final class SubmissionHistory {
    long sentEarlier;
    long sent;
    long startBlock;
    long startMillis;
    long acceptedAtStart;
  }

  private final SubmissionHistory[] histories;

  SubmissionCheck(ChainPair pair) {
    super(pair);
    this.histories = new SubmissionHistory[plan.nodes()];
    Arrays.setAll(histories, _ -> new SubmissionHistory());
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    SubmissionHistory history = histories[replica.node()];
    history.sentEarlier = history.sent;
    history.startBlock = latestBlock(replica);
    history.startMillis = now();
    history.acceptedAtStart = accepted(replica);
  }

  @Override
  public void onSubmitted(SimReplica replica, Delivery delivery) {
    SubmissionHistory history = histories[replica.node()];
    history.sent = Math.max(history.sent, delivery.lastIndex());
    boolean isResubmission =
        delivery.firstIndex() <= history.sentEarlier
            && accepted(replica) == history.acceptedAtStart
            && isChainViewReliable(replica);
    if (isResubmission) {
      long waited = latestBlock(replica) - history.startBlock;
      check(
          Clause.DLV_2,
          isWaitOver(replica, waited, now() - history.startMillis),
          () ->
              text(
                  "%s had sent entries up to %s before it was killed, and sends them again %s"
                      + " blocks after its start",
                  replica.name(), history.sentEarlier, waited));
    }
  }

  /**
   * Returns whether a replica that restarted {@code blocks} blocks and {@code millis} milliseconds
   * ago may resubmit a delivery. It must normally wait {@code takeoverBlocks} blocks, but elapsed
   * time also counts if the chain produces blocks only on demand or may have stalled.
   */
  private boolean isWaitOver(SimReplica replica, long blocks, long millis) {
    ChainProfile chain = plan.chain(replica.side());
    if (chain.production() == BlockProduction.ON_DEMAND) {
      return blocks + millis / DeliveryLimits.SLOT_MILLIS >= plan.takeoverBlocks();
    }
    long gapMillisMax = millis - Math.max(0, blocks - 2) * chain.blockMillis();
    return blocks >= plan.takeoverBlocks() || gapMillisMax >= DeliveryLimits.STALL_MILLIS;
  }

  private long latestBlock(SimReplica replica) {
    return pair.chain(replica.side()).heads().latest().ref().number();
  }

  private long accepted(SimReplica replica) {
    return pair.contracts(replica.side()).inboxLatest().sequence();
  }

  private boolean isChainViewReliable(SimReplica replica) {
    return plan.chain(replica.side()).reorgPerMille() == 0
        && plan.faults().stream()
            .noneMatch(fault -> fault instanceof Fault.Rpc rpc && rpc.node() == replica.node());
  }
}
