package dev.mallard.testnet.sim.world;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.testnet.sim.chain.ChainObserver;
import dev.mallard.testnet.sim.chain.Execution;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.List;
import java.util.function.Supplier;

/**
 * Checks the deliveries on one chain. Entries must execute once and in order ([DLV-1]). No delivery
 * may revert in a fault-free run, provided that the takeover timeout gives the scheduled submitter
 * enough time ([DLV-2]). An accepted delivery must contain only entries that the source sent
 * ([DLV-3]). Transfers and refunds must conserve the token supply ([DLV-4]).
 */
final class ChainCheck implements ChainObserver {
  private final ChainPair pair;
  private final int side;
  private int executionsSeen;

  ChainCheck(ChainPair pair, int side) {
    this.pair = pair;
    this.side = side;
  }

  @Override
  public void onFinalized(BlockHead block) {
    long before = pair.bundles(side).count();
    pair.bundles(side).onFinalized(pair.contracts(side).outbox().finalized(), pair.time().now());
    if (pair.trace().isTraced()) {
      show(block, before);
    }
    checkExecutions();
  }

  private void show(BlockHead block, long before) {
    long last = pair.bundles(side).count();
    long entries = pair.bundles(side).entriesUpTo(last) - pair.bundles(side).entriesUpTo(before);
    String text = last == before ? "" : (before + 1) + " " + last + " " + entries;
    pair.trace().logForDisplay(Trace.Kind.BLOCK, Trace.chain(side), block.ref().number(), text);
  }

  /**
   * Checks that finalized executions have consecutive indexes from 1, and that the token supply is
   * conserved.
   */
  private void checkExecutions() {
    List<Execution> all = pair.contracts(side).executions();
    int finalCount = pair.contracts(side).finalizedExecutions();
    for (; executionsSeen < finalCount; executionsSeen++) {
      Execution execution = all.get(executionsSeen);
      long expected = executionsSeen + 1L;
      check(
          Clause.DLV_1,
          execution.index() == expected,
          () -> "entry " + expected + " of side " + side + " is executed as " + execution);
    }
    String supplyViolation = pair.supply().violation().orElse("");
    check(Clause.DLV_4, supplyViolation.isEmpty(), () -> supplyViolation);
  }

  @Override
  public void onDelivered(
      Delivery delivery, int submitter, List<Outcome> outcomes, BlockHead block) {
    pair.coverage().count(Clause.DLV_2);
    pair.trace()
        .log(Trace.Kind.DELIVERED, pair.plan().nodeOf(side, submitter), delivery.sequence(), "");
    check(
        Clause.DLV_3,
        pair.bundles(1 - side).entriesUpTo(delivery.sequence()) == delivery.lastIndex()
            && delivery.entries().stream().allMatch(this::isSent),
        () -> "a forged delivery was accepted: bundle " + delivery.sequence());
  }

  private boolean isSent(OutboxEntry entry) {
    return entry.equals(pair.contracts(1 - side).outbox().entry(entry.index()));
  }

  @Override
  public void onRefused(Delivery delivery, int submitter, String reason) {
    int node = pair.plan().nodeOf(side, submitter);
    pair.coverage().count(Clause.DLV_3);
    pair.trace().log(Trace.Kind.REFUSED, node, delivery.sequence(), reason);
    SimPlan plan = pair.plan();
    check(
        Clause.DLV_2,
        !plan.isFaultless() || !plan.hasFaultFreeChain(side) || !plan.isTakeoverTimeoutSafe(side),
        () ->
            plan.nameOf(node) + " pays for a delivery that reverts in a fault-free run: " + reason);
  }

  @Override
  public void onReorg(int depth) {
    pair.trace().log(Trace.Kind.REORG, Trace.chain(side), depth, "");
  }

  private void check(Clause clause, boolean holds, Supplier<String> message) {
    pair.world().guard(() -> pair.coverage().check(clause, holds, message));
  }
}
