package dev.mallard.evm.client;

import org.web3j.protocol.Web3j;
import org.web3j.tx.TransactionManager;
import org.web3j.tx.gas.ContractGasProvider;

/** The {@code load} method of a generated contract wrapper. */
@FunctionalInterface
public interface WrapperLoader<T> {
  /** As web3j generates it. */
  T load(String address, Web3j web3j, TransactionManager manager, ContractGasProvider gas);
}
