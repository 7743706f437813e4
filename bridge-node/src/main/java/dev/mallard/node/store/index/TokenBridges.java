package dev.mallard.node.store.index;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageRecord.Route;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Knows which senders' messages are token transfers: each chain's TokenBridge and its listed
 * routes. Thread-safe.
 */
final class TokenBridges {
  private final Map<RsmId, List<BridgeAddress>> routes = new ConcurrentHashMap<>();
  private final Map<RsmId, Bytes> addresses = new ConcurrentHashMap<>();
  private final Set<RsmId> expected = ConcurrentHashMap.newKeySet();

  /**
   * Sets the address of a chain's TokenBridge unless one is known. Configured addresses are added
   * first, and so take precedence.
   */
  void add(RsmId chain, BridgeAddress bridge) {
    addresses.putIfAbsent(chain, Bytes.wrap(bridge.toBytes()));
  }

  void set(RsmId chain, BridgeAddress bridge) {
    addresses.put(chain, Bytes.wrap(bridge.toBytes()));
  }

  void setRoutes(RsmId chain, List<BridgeAddress> listed) {
    routes.put(chain, List.copyOf(listed));
  }

  /** Returns whether a message is a transfer of a route that its source chain lists. */
  boolean isRouteTransfer(StreamId stream, Bytes sender, int payloadBytes) {
    return payloadBytes == TokenTransfer.HEAD_BYTES
        && sender.size() == BridgeAddress.ADDRESS_BYTES
        && routes
            .getOrDefault(stream.source(), List.of())
            .contains(BridgeAddress.of(sender.toArray()))
        && !sender.equals(of(stream));
  }

  /**
   * Returns a stored message adjusted to the current list of token routes: it shows a route's
   * transfer only if that route is listed.
   */
  MessageRecord withListing(MessageRecord stored) {
    if (isRouteTransfer(stored.stream(), stored.sender(), stored.payloadBytes())) {
      return stored.withTransfer(stored.transfer(), stored.accounts(), Route.LISTED);
    }
    if (stored.route() == Route.NONE) {
      return stored;
    }
    return isSenderOf(stored)
        ? stored.withTransfer(stored.transfer(), stored.accounts(), Route.NONE)
        : stored.withTransfer(Optional.empty(), TransferAccounts.NONE, Route.UNLISTED);
  }

  /**
   * Returns whether a stored delay of a payout or refund can be relied on. The node reads no events
   * of a token route that is not listed, so such a route's delay may be outdated. The exception is
   * a completed payment, which is permanent.
   */
  boolean isCurrent(RsmId chain, TransferDelay delay) {
    return !delay.isOfRoute()
        || delay.state() == TransferDelay.State.RELEASED
        || routes.getOrDefault(chain, List.of()).stream().anyMatch(delay::isOf);
  }

  void expect(RsmId chain) {
    expected.add(chain);
  }

  /** Returns the TokenBridge of a stream's source, or no bytes if it is unknown. */
  Bytes of(StreamId stream) {
    return addresses.getOrDefault(stream.source(), Bytes.EMPTY);
  }

  /**
   * Returns whether a sender's messages should be stored as token transfers. While an Algorand
   * TokenBridge's address is still unknown, this is true for every application, because a message
   * is indexed only once.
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
