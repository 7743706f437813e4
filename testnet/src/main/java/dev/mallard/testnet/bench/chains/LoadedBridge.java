package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.util.List;

/**
 * A bridge under load, which locks each chain's native token and mints an ERC-20 token for it on
 * the other chain.
 */
interface LoadedBridge {
  /** Returns a transfer of 1 wei to the user's own account on the other chain. */
  TransactionTemplate transfer(Route route) throws IOException;

  /** Returns the address of the token that incoming transfers mint on a chain. */
  String incomingToken(int side);

  /** Waits for any work that follows the last payout. */
  void awaitIdle() throws IOException;

  /** Returns the bridge's own processes, without the chains. */
  List<NetworkState.Running> processes();
}
