package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.GATEWAY;

import dev.mallard.contracts.Gateway;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/** The views and events of an ERC-7786 gateway. */
public record GatewayReader(BridgeAddress contract) {

  public static final EventType<Failure> MESSAGE_FAILED =
      new EventType<>(
          Gateway.MESSAGEFAILED_EVENT,
          log ->
              new Failure(
                  log.data().hash(0), log.data().hash(2), Bytes.wrap(log.data().dynamicBytes(4))));

  /** An application refused a message, with the revert data {@code reason}. */
  public record Failure(Hash32 receiveId, Hash32 entryHash, Bytes reason) {}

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
}
