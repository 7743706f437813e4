package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.Optional;

/**
 * What the transactions of a delivery have in common, whatever their nonce and fee.
 *
 * @param to the contract that is called
 * @param stream of the delivery; empty for another call of a validator
 * @param firstIndex of its entries
 * @param data call data as hex
 * @param gas limit
 */
record Parcel(BridgeAddress to, Optional<StreamId> stream, long firstIndex, String data, long gas) {
  Parcel withGasAtMost(long gasMax) {
    return new Parcel(to, stream, firstIndex, data, Math.min(gas, gasMax));
  }

  TransactionTemplate template() {
    return new TransactionTemplate(to.toHex(), BigInteger.ZERO, data, gas);
  }
}
