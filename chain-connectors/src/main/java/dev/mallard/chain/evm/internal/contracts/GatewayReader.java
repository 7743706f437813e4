package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.GATEWAY;

import dev.mallard.contracts.Gateway;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/** The views and events of an ERC-7786 gateway. */
public record GatewayReader(BridgeAddress contract) {

  public static final EventType<Failure> MESSAGE_FAILED =
      new EventType<>(
          Gateway.MESSAGEFAILED_EVENT,
          log ->
              new Failure(
                  log.topic(1).unsigned(0, 64),
                  log.topic(2).unsigned(0, 64),
                  log.data().hash(0),
                  log.data().address(1),
                  log.data().hash(2),
                  Bytes.wrap(log.data().dynamicBytes(3)),
                  Bytes.wrap(log.data().dynamicBytes(4))));

  public static final EventType<Due> PAYMENT_DUE =
      new EventType<>(
          Gateway.PAYMENTDUE_EVENT,
          log ->
              new Due(
                  log.topic(1).hash(0),
                  log.data().unsigned(0, 64),
                  log.data().unsigned(1, 32),
                  Bytes.wrap(log.data().dynamicBytes(2))));

  public static final EventType<Dispatched> MESSAGE_DISPATCHED =
      new EventType<>(
          Gateway.MESSAGEDISPATCHED_EVENT,
          log -> new Dispatched(log.topic(2).unsigned(0, 64), log.topic(3).number(0)));

  /**
   * The event that the receiving application has refused a message.
   *
   * @param gateway the gateway that sent the message
   * @param reason the application's revert data
   */
  public record Failure(
      BigInteger source,
      BigInteger index,
      Hash32 receiveId,
      BridgeAddress gateway,
      Hash32 entryHash,
      Bytes envelope,
      Bytes reason) {}

  /**
   * The event that a message was sent without its fee, and waits in the gateway until the fee is
   * paid. The sender may have named any destination chain, so that value is not validated.
   */
  public record Due(Hash32 sendId, BigInteger destination, BigInteger gas, Bytes envelope) {}

  /** A message was given to the Outbox, as the entry with this index. */
  public record Dispatched(BigInteger destination, long index) {}

  /** Reads the contract that has created the gateway. */
  public View<BridgeAddress> installer() {
    return View.address(contract, GATEWAY.installer());
  }

  public View<BridgeAddress> admin() {
    return View.address(contract, GATEWAY.admin());
  }

  public View<Boolean> isSealed() {
    return View.bool(contract, GATEWAY.isSealed());
  }

  /** Reads whether a refused message still waits for a retry. */
  public View<Boolean> isFailed(Hash32 receiveId) {
    return View.bool(contract, GATEWAY.isFailed(receiveId.toBytes()));
  }

  public View<Boolean> isUnpaid(Hash32 sendId) {
    return View.bool(contract, GATEWAY.isUnpaid(sendId.toBytes()));
  }

  /**
   * Reads the address of the gateway on a remote chain to which this gateway is connected; zero if
   * there is none.
   */
  public View<BridgeAddress> links(BigInteger remote) {
    return View.address(contract, GATEWAY.links(remote));
  }

  /** Reads what an account has prepaid for an application's messages, in wei. */
  public View<BigInteger> credit(BridgeAddress account, BridgeAddress app) {
    return View.unsigned(contract, GATEWAY.credit(account.toHex(), app.toHex()), 256);
  }

  /** Reads a message's fee. */
  public View<BigInteger> quote(BigInteger destination, BigInteger gas, long payloadBytes) {
    return View.unsigned(
        contract, GATEWAY.quote(destination, gas, BigInteger.valueOf(payloadBytes)), 256);
  }
}
