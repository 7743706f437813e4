package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.math.BigInteger;

/**
 * The arguments of one transfer through a chain's TokenBridge.
 *
 * @param token {@link #NATIVE} or the address of an ERC-20 token
 * @param amount the amount in the token's smallest unit
 * @param recipient the recipient's address on the destination chain
 * @param deadlineSeconds the deadline by the destination's clock, in Unix seconds; 0 for none
 * @param data the data for the recipient's hook, as {@code 0x…}; with {@code 0x} no hook is called
 */
public record DemoTransferRequest(
    Route route,
    String token,
    BigInteger amount,
    String recipient,
    long deadlineSeconds,
    String data) {
  /** The token address that stands for the chain's native token. */
  public static final String NATIVE = BridgeAddress.ZERO.toHex();
}
