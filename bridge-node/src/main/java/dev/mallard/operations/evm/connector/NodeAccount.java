package dev.mallard.operations.evm.connector;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.cometbft.AbciAccount;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/** The on-chain account of a node's bridge key, which signs the node's transactions. */
public record NodeAccount(NodeContext node) implements TransactionSigner, AbciAccount {
  @Override
  public BridgeAddress address() {
    return node.key();
  }

  @Override
  public Bytes sign(byte[] transaction) throws ChainUnavailableException {
    return node.signer().sign(transaction);
  }
}
