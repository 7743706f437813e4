package dev.mallard.testnet.campaign.chain;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Executes the messages and deliveries of one block, as the Outbox and the Inbox do. */
final class BlockBuilder {

  private static final Accumulator ACCUMULATOR = new KeccakAccumulator();
  private static final Bytes SYSTEM = Bytes.wrap(ModelChain.INBOX.toBytes());
  private static final long REVERT_GAS = 40_000;

  private final StreamId outgoing;
  private final ChainRules rules;
  private final List<ModelLog> logs = new ArrayList<>();
  private final List<ModelBlock.Receipt> receipts = new ArrayList<>();
  private final List<Long> nonces;
  private long sent;
  private Hash32 sentAcc;
  private long unpaid;
  private ModelState.Inbox inbox;
  private long gasLeft;

  BlockBuilder(StreamId outgoing, ModelState before, ChainRules rules) {
    this.outgoing = outgoing;
    this.rules = rules;
    this.nonces = new ArrayList<>(before.nonces());
    this.sent = before.sent();
    this.sentAcc = before.sentAcc();
    this.unpaid = before.unpaid();
    this.inbox = before.inbox();
    this.gasLeft = rules.blockGasMax();
  }

  void send(OutboxEntry message) {
    OutboxEntry entry = message.at(++sent, 0);
    sentAcc = ACCUMULATOR.extend(outgoing, sentAcc, entry);
    unpaid += entry.fee().signum();
    logs.add(ModelLog.sent(outgoing.destination(), entry, sentAcc, sentAcc));
  }

  /**
   * Includes a sender's pooled transactions in nonce order, while they are executable and fit in
   * the block.
   */
  void include(ModelPool pool, int sender, BridgeAddress account) {
    while (true) {
      Optional<ModelTransaction> next = pool.executable(sender, nonces.get(sender), rules);
      if (next.isEmpty() || next.get().gas() > gasLeft) {
        return;
      }

      ModelTransaction transaction = next.get();
      ModelDelivery delivery = transaction.delivery().orElseThrow();
      boolean isSuccess =
          delivery.revertData(inbox.count(), transaction.gas(), rules.gasCostPercent()).isEmpty();
      if (isSuccess) {
        execute(delivery, account, transaction.hash());
      }
      long used = isSuccess ? delivery.gasUsed(rules.gasCostPercent()) : REVERT_GAS;
      receipts.add(new ModelBlock.Receipt(transaction, isSuccess, used));
      nonces.set(sender, transaction.nonce() + 1);
      gasLeft -= transaction.gas();
    }
  }

  private void execute(ModelDelivery delivery, BridgeAddress submitter, Hash32 transaction) {
    RsmId source = outgoing.destination();
    long before = inbox.count();
    Hash32 acc = inbox.acc();
    long paid = 0;
    for (OutboxEntry entry : delivery.entries()) {
      if (entry.index() > before) {
        acc = ACCUMULATOR.extend(outgoing.reverse(), acc, entry);
        paid += entry.fee().signum();
        if (entry.has(OutboxEntry.SYSTEM)) {
          Bytes receipt = entry.payload();
          logs.add(ModelLog.receipt(source, receipt.getLong(1), receipt.getLong(9), transaction));
          unpaid -= receipt.getLong(17);
        }
      }
    }
    inbox = new ModelState.Inbox(delivery.last(), delivery.sequence(), acc);
    logs.add(ModelLog.delivered(source, before, inbox, submitter, transaction));
    if (paid > 0) {
      ByteBuffer receipt =
          ByteBuffer.allocate(1 + 3 * Long.BYTES)
              .put((byte) 0)
              .putLong(before + 1)
              .putLong(inbox.count() - before)
              .putLong(paid);
      send(
          new OutboxEntry(
              0,
              SYSTEM,
              SYSTEM,
              0,
              OutboxEntry.SYSTEM,
              0,
              BigInteger.ZERO,
              Bytes.wrap(receipt.array())));
    }
  }

  boolean isEmpty() {
    return logs.isEmpty() && receipts.isEmpty();
  }

  ModelBlock seal(BlockHead head) {
    ModelState state = new ModelState(sent, sentAcc, unpaid, inbox, List.copyOf(nonces));
    return new ModelBlock(
        head,
        rules.baseFee(),
        rules.blockGasMax(),
        state,
        List.copyOf(logs),
        List.copyOf(receipts));
  }
}
