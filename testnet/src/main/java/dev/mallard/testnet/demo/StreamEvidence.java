package dev.mallard.testnet.demo;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the two chains say of one stream, read from their blocks and not from any node.
 *
 * @param sent indexes in the order in which the source's blocks have them
 * @param deliveries every transaction to the destination's Inbox, in the order of its blocks
 * @param executions entries in the order in which the destination's blocks have them
 */
public record StreamEvidence(
    StreamId stream,
    List<Long> sent,
    List<DeliveryTransaction> deliveries,
    List<Execution> executions) {
  public StreamEvidence {
    sent = List.copyOf(sent);
    deliveries = List.copyOf(deliveries);
    executions = List.copyOf(executions);
  }

  /** Deliveries that reverted only because earlier ones had carried all their entries. */
  public List<DeliveryTransaction> lostRaces() {
    List<DeliveryTransaction> lost = new ArrayList<>();
    long accepted = 0;
    for (DeliveryTransaction delivery : deliveries) {
      if (delivery.successful()) {
        accepted = Math.max(accepted, delivery.lastIndex());
      } else if (delivery.revertReason().orElseThrow().equals("AlreadyDelivered")
          && delivery.lastIndex() <= accepted) {
        lost.add(delivery);
      }
    }
    return lost;
  }

  /**
   * A transaction to the Inbox.
   *
   * @param blockSeconds time of its block
   * @param revertReason the name of the error, if it reverted
   * @param firstIndex first entry it carried, whether that was new or not
   * @param lastIndex last entry it carried
   * @param gas that it used
   */
  public record DeliveryTransaction(
      String hash,
      long block,
      long blockSeconds,
      String submitter,
      Optional<String> revertReason,
      long firstIndex,
      long lastIndex,
      long gas) {
    /** False if it reverted. */
    public boolean successful() {
      return revertReason.isEmpty();
    }
  }

  /** An entry that the Inbox accepted. */
  public record Execution(long index, Outcome outcome) {}
}
