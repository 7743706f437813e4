package dev.mallard.testnet.scenarios.demo.evidence;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The history of one stream, read from the blocks of its two chains and not from any bridge node.
 *
 * @param sent the indexes of the sent entries, in the source's block order
 * @param deliveries every delivery transaction to the destination's Inbox, in block order
 * @param executions the accepted entries, in the destination's block order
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

  /**
   * Returns the deliveries that reverted only because earlier deliveries had already carried all
   * their entries.
   */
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
   * A delivery transaction to the Inbox.
   *
   * @param blockSeconds the timestamp of its block
   * @param revertReason the name of the error, if the transaction reverted
   * @param firstIndex the index of the first entry that it carried, even if that was already
   *     delivered
   * @param lastIndex the index of the last entry that it carried
   * @param gas the gas used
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
    /** Returns whether the transaction did not revert. */
    public boolean successful() {
      return revertReason.isEmpty();
    }
  }

  /** An entry that the Inbox accepted. */
  public record Execution(long index, Outcome outcome) {}
}
