package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.BRIDGE;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;

/** The views and events of a TokenBridge. {@link PayoutReader} reads its waiting payouts. */
public record TokenBridgeReader(BridgeAddress contract) implements GuardedReader {

  /**
   * The event that a token of this chain was registered, so that it can be sent to other chains. It
   * decodes to the token's address.
   */
  public static final EventType<BridgeAddress> HOME_REGISTERED =
      new EventType<>(TokenBridge.HOMEREGISTERED_EVENT, log -> log.topic(1).address(0));

  public static final EventType<Wrapped> BRIDGED_REGISTERED =
      new EventType<>(
          TokenBridge.BRIDGEDREGISTERED_EVENT,
          log ->
              new Wrapped(
                  origin(log.topic(1).number(0, 64), log.topic(2).address(0)),
                  log.data().address(0)));

  /**
   * The event that a transfer was sent. It also decodes a token route's event, which has the same
   * signature.
   */
  public static final EventType<TransferSent> TRANSFER_SENT =
      new EventType<>(
          TokenBridge.TRANSFERSENT_EVENT,
          log ->
              new TransferSent(
                  log.topic(2).number(0, 64),
                  log.topic(3).address(0),
                  log.data().address(1),
                  log.data().unsigned(2, 256)));

  /**
   * Like {@link #TRANSFER_SENT}, but decodes only the destination, the entry index and the sender.
   */
  public static final EventType<Departure> TRANSFER_DEPARTED =
      Departure.of(TokenBridge.TRANSFERSENT_EVENT);

  /**
   * The event that a wrapped token was created at the address {@code token}. {@code home} is the
   * original token, and is empty if its chain id is invalid, as in {@link #homeOf}.
   */
  public record Wrapped(Optional<TokenId> home, BridgeAddress token) {}

  /** A transfer was sent as the entry with this index. */
  public record TransferSent(
      long index, BridgeAddress sender, BridgeAddress recipient, BigInteger amount) {}

  public View<BigInteger> chain() {
    return View.unsigned(contract, BRIDGE.chain(), 64);
  }

  public View<BridgeAddress> outbox() {
    return View.address(contract, BRIDGE.outbox());
  }

  public View<BridgeAddress> inbox() {
    return View.address(contract, BRIDGE.inbox());
  }

  /** Reads a remote chain's TokenBridge; zero if none is registered. */
  public View<BridgeAddress> peers(BigInteger remote) {
    return View.address(contract, BRIDGE.peers(remote));
  }

  public View<Long> arrivalGas(BigInteger destination) {
    return View.number(contract, BRIDGE.arrivalGas(destination));
  }

  /** Reads whether a token of this chain is registered for deposits. */
  public View<Boolean> isHome(BridgeAddress token) {
    return View.bool(contract, BRIDGE.isHome(token.toHex()));
  }

  /**
   * Reads a token's origin. It is empty if the administrator has registered an invalid chain id.
   */
  public View<Optional<TokenId>> homeOf(BridgeAddress token) {
    return new View<>(
        contract,
        BRIDGE.homeOf(token.toHex()),
        fields -> origin(fields.number(0, 64), fields.address(1)));
  }

  /** Reads the wrapped token for another chain's token; zero if none is registered. */
  public View<BridgeAddress> bridged(BigInteger homeChain, BridgeAddress homeToken) {
    return View.address(contract, BRIDGE.bridged(homeChain, homeToken.toHex()));
  }

  public View<BigInteger> escrowed(BridgeAddress token, BigInteger remote) {
    return View.unsigned(contract, BRIDGE.escrowed(token.toHex(), remote), 256);
  }

  /** Reads a rate limit, whose capacity is zero if none is set. */
  public View<RateLimit> limitOf(BridgeAddress token, BigInteger remote) {
    return new View<>(
        contract,
        BRIDGE.limitOf(token.toHex(), remote),
        fields ->
            new RateLimit(
                fields.unsigned(0, 256), fields.unsigned(1, 256), fields.unsigned(2, 256)));
  }

  public View<Boolean> isSent(BigInteger remote, Hash32 refundId) {
    return View.bool(contract, BRIDGE.isSent(remote, refundId.toBytes()));
  }

  public View<Boolean> isRefunded(BigInteger remote, Hash32 refundId) {
    return View.bool(contract, BRIDGE.isRefunded(remote, refundId.toBytes()));
  }

  /** Reads a transfer's fee. */
  public View<BigInteger> quote(BigInteger destination, long callGas, long dataBytes) {
    return View.unsigned(
        contract,
        BRIDGE.quote(destination, BigInteger.valueOf(callGas), BigInteger.valueOf(dataBytes)),
        256);
  }

  private static Optional<TokenId> origin(long chain, BridgeAddress token) {
    return chain > 0 ? Optional.of(new TokenId(new RsmId(chain), token)) : Optional.empty();
  }
}
