package dev.mallard.testnet.campaign.chain;

import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.Optional;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionDecoder;
import org.web3j.crypto.transaction.type.Transaction1559;

/**
 * A validator's transaction. Fees are in wei per gas.
 *
 * @param sender the validator's index in its chain's validator set
 * @param delivery the decoded call; empty for a transaction without call data
 */
public record ModelTransaction(
    Hash32 hash,
    int sender,
    long nonce,
    long gas,
    long tip,
    long fee,
    Optional<ModelDelivery> delivery) {

  /** Decodes the argument of {@code eth_sendRawTransaction}. */
  public static ModelTransaction decode(String raw, int sender) {
    RawTransaction decoded = TransactionDecoder.decode(raw);
    BigInteger tip;
    BigInteger fee;
    if (decoded.getTransaction() instanceof Transaction1559 typed) {
      tip = typed.getMaxPriorityFeePerGas();
      fee = typed.getMaxFeePerGas();
    } else {
      tip = decoded.getGasPrice();
      fee = tip;
    }
    return new ModelTransaction(
        Hash32.fromHex(Hash.sha3(raw)),
        sender,
        decoded.getNonce().longValueExact(),
        decoded.getGasLimit().longValueExact(),
        tip.longValueExact(),
        fee.longValueExact(),
        Optional.of(decoded.getData()).filter(data -> !data.isEmpty()).map(ModelDelivery::decode));
  }
}
