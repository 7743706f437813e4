package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decodes the ABCI application's JSON state values, and encodes its transactions. Values reach this
 * class only after their proofs have been verified.
 */
final class AbciJson {
  private AbciJson() {}

  static BlockHead head(JsonNode block) {
    return new BlockHead(
        new BlockRef(number(block, "height"), hash(block, "hash")),
        hash(block, "parent"),
        number(block, "time"));
  }

  static OutboxEntry entry(JsonNode entry) {
    return new OutboxEntry(
        number(entry, "index"),
        bytes(entry, "sender"),
        bytes(entry, "recipient"),
        number(entry, "gasLimit"),
        (int) number(entry, "flags"),
        number(entry, "deadline"),
        bytes(entry, "fee").toUnsignedBigInteger(),
        bytes(entry, "payload"));
  }

  /** Decodes the record of one delivery into Inbox events. */
  static List<InboxEvent> events(JsonNode deliveryRecord) {
    BlockHead block = head(deliveryRecord.required("block"));
    Hash32 transaction = hash(deliveryRecord, "tx");
    List<InboxEvent> events = new ArrayList<>();
    for (JsonNode receipt : deliveryRecord.path("receipts")) {
      events.add(
          new InboxEvent.ReceiptReceived(
              block, transaction, number(receipt, "first"), outcomes(receipt)));
    }
    events.add(
        new InboxEvent.Delivered(
            block,
            transaction,
            number(deliveryRecord, "first"),
            number(deliveryRecord, "sequence"),
            address(deliveryRecord, "submitter"),
            outcomes(deliveryRecord)));
    return events;
  }

  private static List<Outcome> outcomes(JsonNode receipt) {
    Bytes codes = bytes(receipt, "outcomes");
    return IntStream.range(0, codes.size()).mapToObj(i -> Outcome.ofCode(codes.get(i))).toList();
  }

  /**
   * Encodes a delivery transaction. The application accepts only this exact encoding, with the
   * fields in this order.
   */
  static Bytes transaction(Delivery delivery, long untilBlock, long salt) {
    ObjectNode transaction = JsonMapper.shared().createObjectNode();
    ArrayNode entries =
        transaction
            .put("chain", delivery.stream().destination().value())
            .put("until", untilBlock)
            .put("salt", salt)
            .putObject("deliver")
            .put("from", delivery.stream().source().value())
            .put("epoch", delivery.epoch().number())
            .put("sequence", delivery.sequence())
            .put("header", delivery.header().toHex())
            .put("signers", delivery.signers().toHexString())
            .put("signatures", delivery.signatures().toHexString())
            .putArray("entries");
    for (OutboxEntry entry : delivery.entries()) {
      entries
          .addObject()
          .put("index", entry.index())
          .put("sender", entry.sender().toHexString())
          .put("recipient", entry.recipient().toHexString())
          .put("gasLimit", entry.gasLimit())
          .put("flags", entry.flags())
          .put("deadline", new BigInteger(Long.toUnsignedString(entry.deadlineSeconds())))
          .put("fee", Bytes32.leftPad(Bytes.wrap(entry.fee().toByteArray())).toHexString())
          .put("payload", entry.payload().toHexString());
    }
    return Bytes.wrap(JsonMapper.shared().writeValueAsBytes(transaction));
  }

  /**
   * Reads an unsigned 64-bit number; values of 2^63 or more become negative. Such values occur
   * because a sender may use the maximum deadline to mean "never".
   */
  static long number(JsonNode object, String field) {
    return object.required(field).bigIntegerValue().longValue();
  }

  static Bytes bytes(JsonNode object, String field) {
    return Bytes.fromHexString(object.required(field).stringValue());
  }

  static Hash32 hash(JsonNode object, String field) {
    return Hash32.of(bytes(object, field).toArrayUnsafe());
  }

  static BridgeAddress address(JsonNode object, String field) {
    return BridgeAddress.of(bytes(object, field).toArrayUnsafe());
  }
}
