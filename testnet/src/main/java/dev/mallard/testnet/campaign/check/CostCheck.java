package dev.mallard.testnet.campaign.check;

import dev.mallard.testnet.campaign.chain.ChainRules;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelDelivery;
import dev.mallard.testnet.campaign.chain.ModelTransaction;
import dev.mallard.testnet.campaign.check.Verdict.Property;
import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.node.NodeProcess;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks that fees, gas limits and duplicate deliveries stay within their documented bounds. */
public final class CostCheck implements CampaignWorld.Observer {

  private static final long FEE_FLOOR = 500_000_000_000L;
  private static final int INITIAL_FEE_MULTIPLE_MAX = 10;

  /**
   * How long an RPC endpoint must have been free of faults to count as usable. Before a node raises
   * a transaction's fee, it must have sent the transaction to all its usable endpoints.
   */
  private static final long USABLE_MILLIS = 75_000;

  /**
   * The number of reverted deliveries that each fault may cost one validator. A validator has at
   * most eight pending transactions, and a fault may make all of them revert.
   */
  private static final int REVERTS_PER_FAULT = 8;

  /**
   * How long after a fault an oversized gas limit is tolerated, because a node may still be
   * resending a transaction whose limit it chose during the fault.
   */
  private static final long PENDING_MILLIS = 300_000;

  private final CampaignWorld world;
  private final FaultHistory faults;
  private final Verdict verdict;
  private final Map<Slot, SentFee> sentFees = new HashMap<>();
  private final Map<CampaignNode, Integer> reverts = new HashMap<>();
  private final long[] initialFeeMax = new long[2];

  /** Identifies one delivery that one process submits under one nonce. */
  private record Slot(NodeProcess process, long nonce, long first, long last) {}

  /**
   * The highest fee per gas with which a delivery has been sent so far, and the RPC endpoints to
   * which that transaction was sent.
   */
  private record SentFee(long fee, Set<Integer> endpoints) {}

  public CostCheck(CampaignWorld world, Verdict verdict) {
    this.world = world;
    this.faults = new FaultHistory(world);
    this.verdict = verdict;
  }

  @Override
  public void onOffer(CampaignNode node, int endpoint, ModelTransaction transaction) {
    if (transaction.delivery().isEmpty() || faults.isAfterReorg()) {
      return;
    }
    ModelDelivery delivery = transaction.delivery().get();
    recordPrice(node.side());
    long bound = Math.max(FEE_FLOOR, INITIAL_FEE_MULTIPLE_MAX * initialFeeMax[node.side()]);
    verdict.require(
        transaction.fee() <= bound,
        Property.COST,
        () ->
            node.name()
                + " offers "
                + transaction.fee()
                + " wei per gas, above the limit of "
                + bound);
    requireTightGas(node, transaction, delivery);

    Slot slot =
        new Slot(
            node.process().orElseThrow(), transaction.nonce(), delivery.first(), delivery.last());
    SentFee before =
        sentFees.computeIfAbsent(slot, _ -> new SentFee(transaction.fee(), new HashSet<>()));
    if (transaction.fee() > before.fee()) {
      requireSentToAll(node, before);
      sentFees.put(slot, new SentFee(transaction.fee(), new HashSet<>(Set.of(endpoint))));
    } else {
      before.endpoints().add(endpoint);
    }
  }

  private void recordPrice(int side) {
    ChainRules rules = world.chain(side).rules();
    long baseFee = Math.max(rules.baseFee(), world.chain(side).latest().baseFee());
    long tip = Math.max(rules.tipMin(), world.chain(side).minimums().announcedPrice());
    initialFeeMax[side] = Math.max(initialFeeMax[side], 2 * baseFee + tip);
  }

  private void requireSentToAll(CampaignNode node, SentFee offer) {
    for (int i = 0; i < node.endpoints().size(); i++) {
      int position = i;
      boolean isUsable = !faults.had(node.endpoints().get(i), USABLE_MILLIS, fault -> true);
      verdict.require(
          !isUsable || offer.endpoints().contains(i),
          Property.COST,
          () ->
              node.name()
                  + " raised a transaction's fee before sending it to endpoint "
                  + position);
    }
  }

  /**
   * Requires a gas limit of at most 1.5 times the gas that the delivery needs, because some chains
   * charge for unused gas. A node is exempt once one of its deliveries has reverted, and for {@link
   * #PENDING_MILLIS} after a change of its chain's gas rules or a fault of one of its endpoints.
   * Random request failures do not exempt it.
   */
  private void requireTightGas(
      CampaignNode node, ModelTransaction transaction, ModelDelivery delivery) {
    long needed = node.chain().minimums().gas(delivery, node.chain().rules());
    boolean isExcused =
        reverts.containsKey(node)
            || !faults.wereAllSound(node, PENDING_MILLIS)
            || faults.had(node, PENDING_MILLIS, Part.GAS_RULES);
    verdict.require(
        isExcused || transaction.gas() <= needed + needed / 2,
        Property.COST,
        () ->
            node.name()
                + " sets a gas limit of "
                + transaction.gas()
                + " for a delivery that needs "
                + needed);
  }

  @Override
  public void onBlock(int side, ModelBlock block) {
    recordPrice(side);
    long causes =
        1
            + world.schedule().during(0, faults.now(), it -> it.part() != Part.NOISE).count()
            + (faults.any(faults.now(), it -> it.part() == Part.NOISE) ? 1 : 0);
    for (CampaignNode node : world.nodes()) {
      for (ModelBlock.Receipt receipt : block.receipts()) {
        if (node.side() == side
            && node.position() == receipt.transaction().sender()
            && !receipt.isSuccess()) {
          int count = reverts.merge(node, 1, Integer::sum);
          verdict.require(
              count <= REVERTS_PER_FAULT * causes || faults.isAfterReorg(),
              Property.COST,
              () -> node.name() + " has paid for " + count + " deliveries that reverted");
        }
      }
    }
  }
}
