package dev.mallard.testnet.campaign.check;

import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.util.List;
import java.util.function.Predicate;

/**
 * Answers which faults were active during a recent period of a run. Each {@code millis} parameter
 * is the length of that period, which ends now.
 */
record FaultHistory(CampaignWorld world) {

  long now() {
    return world.time().now();
  }

  boolean any(long millis, Predicate<Fault> filter) {
    return world.schedule().any(now() - millis, now(), filter);
  }

  /**
   * Returns whether one of the given parts of the node, its endpoints or its chain had a fault in
   * the last {@code millis}.
   */
  boolean had(CampaignNode node, long millis, Part... parts) {
    return any(millis, fault -> node.isAffectedBy(fault) && List.of(parts).contains(fault.part()));
  }

  /**
   * Returns whether the node's chain changed its prices or gas rules in the last {@code millis}.
   */
  boolean hadNewRules(CampaignNode node, long millis) {
    return had(node, millis, Part.FEES, Part.GAS_RULES, Part.MIN_PRICE, Part.MIN_GAS);
  }

  /**
   * Returns whether, in the last {@code millis}, the node had an injected fault that makes a
   * request of its follower or submitter hang.
   */
  boolean wasStuck(CampaignNode node, long millis) {
    return had(node, millis, Part.STUCK_FOLLOWER, Part.STUCK_SUBMITTER);
  }

  boolean had(ModelEndpoint endpoint, long millis, Predicate<Fault> filter) {
    return endpoint.faults().stream()
        .anyMatch(fault -> fault.overlaps(now() - millis, now()) && filter.test(fault));
  }

  /**
   * Returns whether the endpoint had no fault in the last {@code millis}, apart from random request
   * failures.
   */
  boolean wasSound(ModelEndpoint endpoint, long millis) {
    return !had(endpoint, millis, fault -> fault.part() != Part.NOISE);
  }

  boolean wereAllSound(CampaignNode node, long millis) {
    return node.endpoints().stream().allMatch(endpoint -> wasSound(endpoint, millis));
  }

  /**
   * Returns whether the node was up throughout the last {@code millis}, with a correct clock, a
   * working signer and a quorum of endpoints that had no fault other than random request failures.
   */
  boolean wasSound(CampaignNode node, long millis) {
    return !had(node, millis, Part.RESTART, Part.CLOCK, Part.SIGNER)
        && !wasStuck(node, millis)
        && node.endpoints().stream().filter(endpoint -> wasSound(endpoint, millis)).count()
            >= node.quorum();
  }

  /**
   * Returns whether a reorg of finalized blocks has begun. It breaks the bridge, so only safety can
   * be expected afterwards.
   */
  boolean isAfterReorg() {
    return any(now(), fault -> fault.part() == Part.REORG);
  }
}
