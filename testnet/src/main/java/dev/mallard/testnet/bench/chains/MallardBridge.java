package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/** The token bridge and the nodes of a local network. */
record MallardBridge(LocalNetwork network, TokenBridgeClient bridge, boolean paysExactly)
    implements LoadedBridge {
  @Override
  public TransactionTemplate transfer(Route route) throws IOException {
    TransactionTemplate quoted = bridge.transaction(bridge.toSelf(route, BigInteger.ONE));
    if (paysExactly) {
      return new TransactionTemplate(
          quoted.to(), bridge.fee(route).add(BigInteger.ONE), quoted.data(), quoted.gas());
    }
    // Overpay the fee, because the Outbox's price may rise during the load. The Outbox refunds the
    // excess.
    return new TransactionTemplate(
        quoted.to(), quoted.value().max(ChainUser.FEE_MAX), quoted.data(), quoted.gas());
  }

  @Override
  public String incomingToken(int side) {
    List<NetworkState.Side> sides = network.state().sides();
    return sides.get(side).deployed().wrappedOf(sides.get(1 - side)).coin();
  }

  @Override
  public void awaitIdle() throws IOException {
    for (Route route : LoadDriver.ROUTES) {
      network.await(
          "the last receipts",
          LoadDriver.STALL_TIMEOUT,
          LoadDriver.POLL,
          () -> bridge.lastExecuted(route) == bridge.lastSent(route));
    }
  }

  @Override
  public List<NetworkState.Running> processes() {
    return network.state().nodes().stream().map(NetworkState.Node::process).toList();
  }
}
