package dev.mallard.node.store.index;

import dev.mallard.bridge.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;

/** Knows which senders' messages are token transfers. Thread-safe. */
final class TokenBridges {
  private final Map<RsmId, Bytes> addresses = new ConcurrentHashMap<>();
  private final Set<RsmId> expected = ConcurrentHashMap.newKeySet();

  /** The first address of a chain stays, so a configured one takes precedence. */
  void add(RsmId chain, BridgeAddress bridge) {
    addresses.putIfAbsent(chain, Bytes.wrap(bridge.toBytes()));
  }

  void set(RsmId chain, BridgeAddress bridge) {
    addresses.put(chain, Bytes.wrap(bridge.toBytes()));
  }

  void expect(RsmId chain) {
    expected.add(chain);
  }

  /** Returns the TokenBridge of a stream's source, or no bytes if it is unknown. */
  Bytes of(StreamId stream) {
    return addresses.getOrDefault(stream.source(), Bytes.EMPTY);
  }

  /**
   * A message is indexed only once. So while a TokenBridge is expected, any application's message
   * is stored as a transfer.
   */
  boolean mayBeTransfer(StreamId stream, Bytes sender) {
    Bytes bridge = of(stream);
    return bridge.isEmpty()
        ? expected.contains(stream.source()) && TransferAccounts.isApplication(sender)
        : bridge.equals(sender);
  }

  /** Returns whether a message's sender is known to be its chain's TokenBridge. */
  boolean isSenderOf(MessageRecord message) {
    return message.sender().equals(of(message.stream()));
  }
}
