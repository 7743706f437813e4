package dev.mallard.testnet.campaign.check;

import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelState;
import dev.mallard.testnet.campaign.check.Verdict.Property;
import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.node.NodeProcess;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.Optional;

/**
 * Checks that the bridge recovers after the last fault, and makes progress while enough nodes have
 * a quorum of working RPC endpoints.
 */
public final class LivenessCheck implements CampaignWorld.Observer {

  /**
   * The time allowed for a delivery when there are no faults. It is long enough for even the
   * slowest simulated chain to produce two blocks with transactions.
   */
  private static final long RECOVERY_MILLIS = 60_000;

  /**
   * How far a node with a quorum of working endpoints may lag behind its chain. The limit includes
   * {@code chain.head-age-seconds-max}, for which the node waits before it switches away from a
   * stalled endpoint, and the time to catch up afterwards.
   */
  static final long KEEP_UP_MILLIS = 150_000;

  /**
   * The time allowed for a delivery during faults. It is the time by which a node may lag behind
   * its chain ({@link #KEEP_UP_MILLIS}), plus the time for another validator to take over from one
   * that cannot submit the delivery.
   */
  private static final long DELIVERY_MILLIS = 210_000;

  private final CampaignWorld world;
  private final FaultHistory faults;
  private final Verdict verdict;

  public LivenessCheck(CampaignWorld world, Verdict verdict) {
    this.world = world;
    this.faults = new FaultHistory(world);
    this.verdict = verdict;
  }

  @Override
  public void onTick() {
    if (faults.isAfterReorg()) {
      return;
    }
    for (int side = 0; side < 2; side++) {
      if (!faults.any(RECOVERY_MILLIS, fault -> true)) {
        requireDelivery(side, RECOVERY_MILLIS, Property.RECOVERY);
      } else if (isSound(0) && isSound(1)) {
        requireDelivery(side, DELIVERY_MILLIS, Property.PROGRESS);
      }
    }
    for (CampaignNode node : world.nodes()) {
      if (faults.wasSound(node, KEEP_UP_MILLIS) && faults.now() > KEEP_UP_MILLIS) {
        requireCurrent(node);
      }
    }
  }

  /**
   * Returns whether, throughout the last {@link #DELIVERY_MILLIS}, the chain was not halted and
   * enough of its nodes for a certificate were up, with a correct clock and a quorum of working
   * endpoints.
   */
  private boolean isSound(int side) {
    int size = world.chain(side).validators().size();
    long sound =
        world.nodes().stream()
            .filter(node -> node.side() == side && faults.wasSound(node, DELIVERY_MILLIS))
            .count();
    return sound >= size - (size - 1) / 3
        && !faults.any(DELIVERY_MILLIS, fault -> fault.part() == Part.HALT && fault.side() == side);
  }

  /**
   * Records a violation of {@code property} if the other chain's Inbox has accepted no entry in the
   * last {@code millis}, although a finalized entry from chain {@code source} was waiting all that
   * time.
   */
  private void requireDelivery(int source, long millis, Property property) {
    long then = faults.now() - millis;
    ModelChain destination = world.chain(1 - source);
    long before = destination.block(destination.heightsAt(then).latest()).state().inbox().count();
    long due = world.chain(source).finalizedAt(then).state().sent();
    verdict.require(
        due <= before || destination.latest().state().inbox().count() > before,
        property,
        () ->
            "entry "
                + (before + 1)
                + " of chain "
                + (char) ('a' + source)
                + " is still undelivered after "
                + millis / 1000
                + " s");
  }

  private void requireCurrent(CampaignNode node) {
    ModelState then = node.chain().finalizedAt(faults.now() - KEEP_UP_MILLIS).state();
    Optional<BridgeReplica> replica = node.process().flatMap(NodeProcess::replica);
    verdict.require(
        replica.isPresent(), Property.PROGRESS, () -> node.name() + " has not completed start-up");
    if (replica.isPresent()) {
      SourceStream source = replica.get().source();
      long read = source.status().count();
      boolean isWindowFull = source.status().halted().isEmpty() && !source.isReadWanted();
      verdict.require(
          read >= then.sent() || isWindowFull,
          Property.PROGRESS,
          () -> node.name() + " has read " + read + " of " + then.sent() + " entries");
      long seen = replica.get().destination().status().executedFinal();
      verdict.require(
          seen >= then.inbox().sequence(),
          Property.PROGRESS,
          () ->
              node.name() + " has seen " + seen + " of " + then.inbox().sequence() + " deliveries");
    }
  }
}
