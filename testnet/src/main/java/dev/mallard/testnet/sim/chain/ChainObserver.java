package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import java.util.List;

/**
 * Receives the events of one chain as they happen. Events that a reorg undoes are not retracted:
 * {@link #onReorg} reports the reorg, and re-executed transactions are reported again.
 */
public interface ChainObserver {
  /** Called when the Outbox appends an entry, including a receipt. */
  default void onSent(OutboxEntry entry, BlockHead block) {}

  /** Called when a block becomes final; once for every block after the genesis block, in order. */
  default void onFinalized(BlockHead block) {}

  /**
   * Called when the Inbox accepts a delivery.
   *
   * @param submitter the replica that sent the transaction
   * @param outcomes the outcomes of the newly executed entries, which are the last entries of the
   *     delivery
   */
  default void onDelivered(
      Delivery delivery, int submitter, List<Outcome> outcomes, BlockHead block) {}

  /** Called when a delivery transaction reverts in a block. */
  default void onRefused(Delivery delivery, int submitter, String reason) {}

  /**
   * Called when a receipt arrives for an entry that this chain sent and that requested one. {@code
   * refunded} is true if the receipt caused a refund.
   */
  default void onReceipt(long index, Outcome outcome, boolean refunded) {}

  /** Called just before a reorg replaces the newest {@code depth} blocks. */
  default void onReorg(int depth) {}
}
