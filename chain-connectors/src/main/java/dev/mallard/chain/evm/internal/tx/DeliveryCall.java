package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The contract call that all transactions of one delivery share, regardless of their nonce and fee.
 *
 * @param to the contract that is called
 * @param stream the delivery's stream; empty for a validator's other calls, such as a heartbeat
 * @param firstIndex the index of the delivery's first entry
 * @param data the call data, in hex
 * @param gas the gas limit
 */
public record DeliveryCall(
    BridgeAddress to, Optional<StreamId> stream, long firstIndex, String data, long gas) {
  DeliveryCall withGasAtMost(long gasMax) {
    return withGas(Math.min(gas, gasMax));
  }

  DeliveryCall withGas(long limit) {
    return new DeliveryCall(to, stream, firstIndex, data, limit);
  }

  /** Returns the most that this call can cost with the given fees, in wei. */
  BigInteger cost(Fees fees) {
    return fees.feePerGas().multiply(BigInteger.valueOf(gas));
  }

  TransactionTemplate template() {
    return new TransactionTemplate(to.toHex(), BigInteger.ZERO, data, gas);
  }
}
