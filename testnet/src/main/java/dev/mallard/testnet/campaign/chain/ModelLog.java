package dev.mallard.testnet.campaign.chain;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.EventEncoder;

/**
 * An event log of one of the model's contracts.
 *
 * @param topics the topics, in hex
 * @param data the unindexed data, in hex
 * @param entry the message that a {@code Sent} event carries
 */
public record ModelLog(
    BridgeAddress contract,
    List<String> topics,
    String data,
    Hash32 transaction,
    Optional<OutboxEntry> entry) {

  private static final String SENT = EventEncoder.encode(Outbox.SENT_EVENT);
  private static final String DELIVERED = EventEncoder.encode(Inbox.DELIVERED_EVENT);
  private static final String RECEIPT = EventEncoder.encode(Inbox.RECEIPTRECEIVED_EVENT);

  /**
   * Returns the Outbox's {@code Sent} event for an entry; {@code acc} is the accumulator after that
   * entry.
   */
  public static ModelLog sent(RsmId to, OutboxEntry entry, Hash32 acc, Hash32 transaction) {
    BridgeAddress sender = BridgeAddress.of(entry.sender().toArrayUnsafe());
    String data =
        AbiWords.hex(
            BridgeAddress.of(entry.recipient().toArrayUnsafe()),
            entry.gasLimit(),
            entry.flags(),
            entry.deadlineSeconds(),
            entry.fee(),
            7 * AbiWords.BYTES,
            acc,
            entry.payload());
    List<String> topics =
        List.of(SENT, AbiWords.hex(to.value()), AbiWords.hex(entry.index()), AbiWords.hex(sender));
    return new ModelLog(ModelChain.OUTBOX, topics, data, transaction, Optional.of(entry));
  }

  /** Returns the Inbox's {@code Delivered} event for the entries after {@code countBefore}. */
  public static ModelLog delivered(
      RsmId from,
      long countBefore,
      ModelState.Inbox inbox,
      BridgeAddress submitter,
      Hash32 transaction) {
    String data =
        AbiWords.hex(
            countBefore + 1,
            inbox.count(),
            inbox.sequence(),
            inbox.acc(),
            submitter,
            6 * AbiWords.BYTES,
            executed(inbox.count() - countBefore));
    List<String> topics = List.of(DELIVERED, AbiWords.hex(from.value()));
    return new ModelLog(ModelChain.INBOX, topics, data, transaction, Optional.empty());
  }

  static ModelLog receipt(RsmId from, long first, long count, Hash32 transaction) {
    String data = AbiWords.hex(first, 3 * AbiWords.BYTES, 0, executed(count));
    List<String> topics = List.of(RECEIPT, AbiWords.hex(from.value()));
    return new ModelLog(ModelChain.INBOX, topics, data, transaction, Optional.empty());
  }

  private static Bytes executed(long count) {
    return Bytes.repeat((byte) Outcome.EXECUTED.code(), (int) count);
  }
}
