package dev.mallard.testnet.campaign.check;

import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.List;
import java.util.function.Predicate;

/** Answers which faults were active in the last so many milliseconds of a run. */
record FaultHistory(CampaignWorld world) {

  long now() {
    return world.time().now();
  }

  boolean any(long millis, Predicate<Fault> which) {
    return world.schedule().any(now() - millis, now(), which);
  }

  /** Whether one of these parts of a node, its endpoints or its chain was faulty. */
  boolean had(CampaignNode node, long millis, Part... parts) {
    return any(millis, fault -> node.isAffectedBy(fault) && List.of(parts).contains(fault.part()));
  }

  boolean had(ModelEndpoint endpoint, long millis, Predicate<Fault> which) {
    return endpoint.faults().stream()
        .anyMatch(fault -> fault.overlaps(now() - millis, now()) && which.test(fault));
  }

  /** Random failures leave an endpoint sound. */
  boolean wasSound(ModelEndpoint endpoint, long millis) {
    return !had(endpoint, millis, fault -> fault.part() != Part.NOISE);
  }

  boolean wereAllSound(CampaignNode node, long millis) {
    return node.endpoints().stream().allMatch(endpoint -> wasSound(endpoint, millis));
  }

  /**
   * Whether a node was up, with a right clock and the same quorum of endpoints sound throughout.
   */
  boolean wasSound(CampaignNode node, long millis) {
    return !had(node, millis, Part.RESTART, Part.CLOCK)
        && node.endpoints().stream().filter(endpoint -> wasSound(endpoint, millis)).count()
            >= node.quorum();
  }

  /** After a real reorg the bridge is broken, and only safety can be expected. */
  boolean isAfterReorg() {
    return any(now(), fault -> fault.part() == Part.REORG);
  }
}
