package dev.mallard.testnet.demo;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.testnet.demo.workload.TokenBridgeClient;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.process.Action;
import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.process.Parallel;
import dev.mallard.testnet.localnet.state.NetworkState;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.web3j.protocol.core.methods.response.EthBlock;

/**
 * Measures the capacity of the development chains alone, by replaying the transactions of a burst
 * while no bridge node runs.
 */
public final class BurstReplay {
  /**
   * A maximum fee of 10,000 gwei per gas. It is high because full blocks keep raising the base fee.
   */
  private static final String FEE = "0x9184e72a000";

  /** A priority fee of 1 gwei. */
  private static final String TIP = "0x3b9aca00";

  /**
   * A balance of one million native tokens, so that no sender runs out of funds at the maximum fee.
   */
  private static final String SENDER_BALANCE = "0xd3c21bcecceda1000000";

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final LocalNetwork network;
  private final List<Chain> chains;

  /**
   * One chain, with the snapshot and the block number from before the burst, and the last block to
   * replay.
   */
  private record Chain(
      EvmNode node, ChainClient client, String snapshot, long block, long lastBlock) {
    static Chain of(NetworkState.Side side) throws IOException {
      EvmNode node = new EvmNode(URI.create(side.rpcUrl()));
      ChainClient client = side.client();
      while (true) {
        long block = client.latestBlock();
        String snapshot = node.ask("evm_snapshot");
        if (client.latestBlock() == block) {
          return new Chain(node, client, snapshot, block, Long.MAX_VALUE);
        }
      }
    }

    void revertToSnapshot() throws IOException {
      node.order("evm_revert", snapshot);
      // This drops the transactions that were still pending.
      node.order("anvil_dropAllTransactions");
    }

    /**
     * Returns the transactions since the snapshot, in chain order, as {@code eth_sendTransaction}
     * parameters.
     */
    List<Map<String, String>> transactions() throws IOException {
      List<EthBlock.TransactionObject> all = new ArrayList<>();
      long newest = Math.min(lastBlock, client.latestBlock());
      for (long number = block + 1; number <= newest; number++) {
        for (EthBlock.TransactionResult<?> result : client.block(number).getTransactions()) {
          if (result.get() instanceof EthBlock.TransactionObject transaction) {
            all.add(transaction);
          }
        }
      }
      Map<String, EthBlock.TransactionObject> largest = new HashMap<>();
      all.forEach(transaction ->
          largest.merge(
              transaction.getTo(),
              transaction,
              BinaryOperator.maxBy(Comparator.comparing(EthBlock.TransactionObject::getGas))));
      return all.stream().map(transaction -> replayParameters(transaction, largest)).toList();
    }

    /**
     * Returns the {@code eth_sendTransaction} parameters that replay a transaction. All calls to
     * one contract get the same sender, gas limit and price, so that they stay in order although
     * they are sent at once. The gas limit is the largest among the original calls, not simply a
     * huge one: a chain that drops a transaction for not fitting into a block would drop the later
     * ones too.
     */
    private static Map<String, String> replayParameters(
        EthBlock.TransactionObject transaction, Map<String, EthBlock.TransactionObject> largest) {
      EthBlock.TransactionObject template =
          Objects.requireNonNull(largest.get(transaction.getTo()));
      return Map.of(
          "from", template.getFrom(),
          "to", transaction.getTo(),
          "gas", template.getGasRaw(),
          "value", transaction.getValueRaw(),
          "data", transaction.getInput(),
          "maxFeePerGas", FEE,
          "maxPriorityFeePerGas", TIP);
    }

    /** Funds and impersonates the senders, and submits the transactions to the chain. */
    void submitAll(List<Map<String, String>> transactions) throws IOException {
      node.order("anvil_autoImpersonateAccount", true);
      for (String sender :
          transactions.stream()
              .map(each -> Objects.requireNonNull(each.get("from")))
              .distinct()
              .toList()) {
        node.order("anvil_setBalance", sender, SENDER_BALANCE);
      }
      for (Map<String, String> transaction : transactions) {
        node.order("eth_sendTransaction", transaction);
      }
    }
  }

  private BurstReplay(LocalNetwork network, List<Chain> chains) {
    this.network = network;
    this.chains = chains;
  }

  /** Takes a snapshot of each chain. Call this before the burst. */
  public static BurstReplay before(LocalNetwork network) throws IOException {
    List<Chain> chains = new ArrayList<>();
    for (NetworkState.Side side : network.state().sides()) {
      chains.add(Chain.of(side));
    }
    return new BurstReplay(network, chains);
  }

  /** Returns a replay without later transactions, which would lower the chains' measured rate. */
  public BurstReplay untilNow() throws IOException {
    List<Chain> ended = new ArrayList<>();
    for (Chain chain : chains) {
      ended.add(
          new Chain(
              chain.node(),
              chain.client(),
              chain.snapshot(),
              chain.block(),
              chain.client().latestBlock()));
    }
    return new BurstReplay(network, ended);
  }

  /**
   * Kills the bridge nodes, reverts the chains to their snapshots, and replays all transactions
   * since then. The network is unusable afterwards.
   *
   * @param transfers the number of transfers in the burst, in all directions
   */
  public DeliveryStats replay(int transfers) throws IOException {
    List<NetworkState.Side> sides = network.state().sides();
    for (int side = 0; side < sides.size(); side++) {
      for (int index = 0; index < sides.get(side).nodes().size(); index++) {
        network.killNode(side, index);
      }
    }
    List<Action> senders = new ArrayList<>();
    for (Chain chain : chains) {
      List<Map<String, String>> transactions = chain.transactions();
      chain.revertToSnapshot();
      senders.add(() -> chain.submitAll(transactions));
    }
    try (TokenBridgeClient bridge =
        new TokenBridgeClient(network.state(), /* knowsPast= */ false)) {
      BurstProgress directions = new BurstProgress(bridge, Burst.Shape.BOTH_WAYS.routes());
      Parallel.forEach(senders, Action::run);
      if (!Await.until(TIMEOUT, Burst.POLL_INTERVAL, () -> directions.executed() >= transfers)) {
        throw new IOException(
            "the chains replayed only "
                + directions.executed()
                + " of "
                + transfers
                + " transfers");
      }
      return directions.executions();
    }
  }
}
