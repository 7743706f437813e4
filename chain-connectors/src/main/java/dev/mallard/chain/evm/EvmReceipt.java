package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/**
 * The fields of a transaction receipt that Mallard uses.
 *
 * @param gasPrice the effective gas price in wei; some clients omit it
 * @param dataFee what a rollup has charged besides the gas, in wei; 0 on other chains
 * @param contract the contract that the transaction has created
 * @param logs in the order in which they were emitted
 */
public record EvmReceipt(
    Hash32 transaction,
    BlockRef block,
    boolean isSuccess,
    long gasUsed,
    Optional<BigInteger> gasPrice,
    BigInteger dataFee,
    Optional<BridgeAddress> contract,
    List<Log> logs) {

  /** Returns this receipt in the form that the contract wrappers decode. */
  public TransactionReceipt toWeb3j() {
    TransactionReceipt receipt = new TransactionReceipt();
    receipt.setTransactionHash(transaction.toHex());
    receipt.setBlockNumber(Numeric.encodeQuantity(BigInteger.valueOf(block.number())));
    receipt.setBlockHash(block.hash().toHex());
    receipt.setStatus(isSuccess ? "0x1" : "0x0");
    receipt.setGasUsed(Numeric.encodeQuantity(BigInteger.valueOf(gasUsed)));
    gasPrice.map(Numeric::encodeQuantity).ifPresent(receipt::setEffectiveGasPrice);
    contract.map(BridgeAddress::toHex).ifPresent(receipt::setContractAddress);
    receipt.setLogs(logs);
    return receipt;
  }
}
