package dev.mallard.node.api.json;

import dev.mallard.chain.spi.Notation;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A message's addresses and transaction ids in their chain's own notation, such as Algorand's. A
 * field is empty if its chain uses hex.
 */
record MessageDisplayJson(
    Optional<String> sender,
    Optional<String> recipient,
    Optional<String> sourceTransaction,
    Optional<String> deliveryTransaction,
    Optional<String> receiptTransaction) {
  /**
   * Formats a message's addresses and transaction ids, or returns empty if both of its chains use
   * hex.
   */
  static Optional<MessageDisplayJson> of(
      MessageRecord message, Notation source, Notation destination) {
    if (source.equals(Notation.HEX) && destination.equals(Notation.HEX)) {
      return Optional.empty();
    }
    return Optional.of(
        new MessageDisplayJson(
            address(source, message.sender()),
            address(destination, message.recipient()),
            hash(source, message.sourceTransaction()),
            hash(destination, message.status().deliveryTransaction()),
            hash(source, message.status().receiptTransaction())));
  }

  private static Optional<String> address(Notation notation, Bytes address) {
    return Optional.of(address)
        .filter(bytes -> bytes.size() == BridgeAddress.ADDRESS_BYTES)
        .map(bytes -> notation.address(BridgeAddress.of(bytes.toArray(), 0)))
        .filter(MessageDisplayJson::isNotHex);
  }

  private static Optional<String> hash(Notation notation, Optional<Hash32> hash) {
    return hash.map(notation::hash).filter(MessageDisplayJson::isNotHex);
  }

  private static boolean isNotHex(String text) {
    return !text.startsWith("0x");
  }
}
