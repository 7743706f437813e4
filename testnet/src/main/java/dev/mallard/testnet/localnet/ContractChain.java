package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** A local chain with an EVM, on which the bridge's contracts are deployed. */
public abstract class ContractChain extends LocalChain {
  /** A test account that is used for nothing else. */
  private static final int FUNDER = 19;

  private static final BigInteger FUNDS = BigInteger.TEN.pow(21);
  private static final long TRANSFER_GAS = 21_000;

  ContractChain(RsmId id, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
  }

  /** Gives each account a thousand native tokens for gas. */
  public void fund(List<String> accounts) throws IOException {
    try (ChainClient chain = client()) {
      Wallet payer = Wallet.open(chain, FUNDER);
      List<String> transactions = new ArrayList<>();
      for (String account : accounts) {
        transactions.add(chain.send(payer, account, FUNDS, "0x", TRANSFER_GAS));
      }
      for (String transaction : transactions) {
        chain.awaitReceipt(transaction);
      }
    }
  }

  /** Returns when all blocks so far are final; at once on a chain with instant finality. */
  public void makeFinal() throws IOException {}

  /**
   * The contracts are there: from now on blocks come at the chain's own pace, if it has another.
   */
  public void startClock() throws IOException {}

  /** The RPC for clients without a node of their own. */
  public URI rpcUrl() {
    return URI.create(nodes.getFirst().rpcUrl());
  }

  /** A new connection to it, to be closed. */
  public ChainClient client() {
    return ChainClient.open(id().value(), rpcUrl().toString());
  }
}
