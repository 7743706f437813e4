package dev.mallard.testnet.harness.chain;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** A local chain with an EVM, on which the bridge's contracts are deployed. */
public abstract class ContractChain extends LocalChain {
  /** The index of the test account that funds other accounts and is used for nothing else. */
  private static final int FUNDER = 19;

  private static final BigInteger FUNDS = BigInteger.TEN.pow(21);

  ContractChain(RsmId id, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
  }

  /** Sends each account 1,000 native tokens for gas. */
  public void fund(List<String> accounts) throws IOException {
    try (ChainClient chain = client()) {
      Wallet payer = Wallet.open(chain, FUNDER);
      List<String> transactions = new ArrayList<>();
      for (String account : accounts) {
        long gas = payer.gas().transfer(account, FUNDS).estimate().orElseThrow();
        transactions.add(chain.send(payer, account, FUNDS, "0x", gas));
      }
      for (String transaction : transactions) {
        chain.awaitReceipt(transaction);
      }
    }
  }

  /**
   * Returns once all existing blocks are final. The default does nothing, which suits a chain with
   * instant finality.
   */
  public void makeFinal() throws IOException {}

  /**
   * Makes the chain ready for bridge nodes, once the contracts are deployed. A chain that mined
   * faster during the set-up switches to its regular block interval. Other chains may wait here
   * until the bridge nodes can read the contracts. The default does nothing.
   */
  public void startClock() throws IOException {}

  /** Waits until every chain node has the block that is now the newest of the given node. */
  final void awaitBlockOf(ChainNode source) throws IOException {
    long newest = source.blockNumber().orElse(0);
    await("has a node that lacks block " + newest, node -> node.blockNumber().orElse(-1) >= newest);
  }

  /** Returns the RPC URL of the chain's first node. */
  public URI rpcUrl() {
    return URI.create(nodes.getFirst().rpcUrl());
  }

  /** Opens a new connection to the chain, which the caller must close. */
  public ChainClient client() {
    return ChainClient.open(id().value(), rpcUrl().toString());
  }
}
