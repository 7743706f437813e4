package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.GAS_POOL;

import dev.mallard.contracts.GasPool;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * The views of a gas pool, a contract through which a sponsor sells one chain's native token for
 * another's, so that a recipient can pay for gas. Amounts are in wei.
 */
public record GasPoolReader(BridgeAddress contract) {

  public static final EventType<Peer> PEER_SET =
      new EventType<>(
          GasPool.PEERSET_EVENT,
          log -> new Peer(log.topic(1).unsigned(0, 64), log.data().address(0)));

  public static final EventType<Departure> GAS_BOUGHT = Departure.of(GasPool.GASBOUGHT_EVENT);

  /** The event that this gas pool was connected to its counterpart on a remote chain. */
  public record Peer(BigInteger chain, BridgeAddress pool) {}

  /** The price of a remote chain's native token, which is valid until a time in seconds. */
  public record Offer(BigInteger rate, BigInteger expiresAt) {}

  /**
   * The most that one purchase may pay out or cost on this chain, and the most that one remote
   * chain's purchases may take from the pool in a day.
   */
  public record Caps(BigInteger purchaseMax, BigInteger dailyMax) {}

  /** The price of a purchase, and the fee of its message. */
  public record Cost(BigInteger price, BigInteger fee) {}

  public View<BridgeAddress> sponsor() {
    return View.address(contract, GAS_POOL.sponsor());
  }

  public View<Boolean> isPaused() {
    return View.bool(contract, GAS_POOL.isPaused());
  }

  public View<BridgeAddress> peers(BigInteger remote) {
    return View.address(contract, GAS_POOL.peers(remote));
  }

  public View<BigInteger> available() {
    return View.unsigned(contract, GAS_POOL.available(), 256);
  }

  /**
   * Reads the amount that the pool holds back for refunds: the prices paid for purchases whose
   * outcome is not known yet, and the refunds that it still owes.
   */
  public View<BigInteger> held() {
    return View.unsigned(contract, GAS_POOL.held(), 256);
  }

  public View<Offer> offers(BigInteger destination) {
    return new View<>(
        contract,
        GAS_POOL.offers(destination),
        fields -> new Offer(fields.unsigned(0, 192), fields.unsigned(1, 64)));
  }

  public View<Caps> caps(BigInteger remote) {
    return new View<>(
        contract,
        GAS_POOL.caps(remote),
        fields -> new Caps(fields.unsigned(0, 128), fields.unsigned(1, 128)));
  }

  public View<BigInteger> leftToday(BigInteger remote, boolean isRefund) {
    return View.unsigned(contract, GAS_POOL.leftToday(remote, isRefund), 256);
  }

  public View<Cost> quote(BigInteger destination, BigInteger amount) {
    return new View<>(
        contract,
        GAS_POOL.quote(destination, amount),
        fields -> new Cost(fields.unsigned(0, 256), fields.unsigned(1, 256)));
  }

  /**
   * Reads the highest purchase price that the pool could still refund today, if all pending
   * purchases failed too. A pool of release 0.5.0 lacks this view.
   */
  public View<BigInteger> refundRoom(BigInteger destination) {
    return View.unsigned(contract, GAS_POOL.refundRoom(destination), 256);
  }

  /**
   * Reads the gas that a purchase gets for its execution on the destination. A pool of release
   * 0.5.0 lacks this view, and always uses {@link #defaultArrivalGas}.
   */
  public View<Long> arrivalGas(BigInteger destination) {
    return View.number(contract, GAS_POOL.arrivalGas(destination));
  }

  public View<Long> defaultArrivalGas() {
    return View.number(contract, GAS_POOL.ARRIVAL_GAS());
  }
}
