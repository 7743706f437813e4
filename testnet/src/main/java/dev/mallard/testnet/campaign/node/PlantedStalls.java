package dev.mallard.testnet.campaign.node;

import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lets one request hang for each of a node's planted stalls. */
final class PlantedStalls {
  private final CampaignNode node;
  private final CampaignWorld world;
  private final List<Fault> unused;

  PlantedStalls(CampaignNode node, CampaignWorld world) {
    this.node = node;
    this.world = world;
    this.unused =
        new ArrayList<>(
            world.schedule().faults().stream()
                .filter(
                    it -> node.has(it, Part.STUCK_FOLLOWER) || node.has(it, Part.STUCK_SUBMITTER))
                .toList());
  }

  /** Called on the fiber that has made a request, before it gets the response. */
  void onRequest(byte[] request) {
    long now = world.time().now();
    Optional<Fault> due =
        unused.stream().filter(it -> it.overlaps(now, now) && isOf(it.part(), request)).findFirst();
    if (due.isPresent()) {
      unused.remove(due.get());
      world.fibers().hang(due.get().amount());
      world.trace(node.name() + " gets a late response");
    }
  }

  /** Only the follower reads the balance without the nonce, and only a simulation has a sender. */
  private static boolean isOf(Part part, byte[] request) {
    String text = new String(request, StandardCharsets.UTF_8);
    return part == Part.STUCK_FOLLOWER
        ? text.contains("eth_getBalance") && !text.contains("eth_getTransactionCount")
        : text.contains("\"from\"");
  }
}
