package dev.mallard.chain.evm;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.kit.ChainUnderTest;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;

/**
 * Freshly deployed fake contracts on a running chain node. Connectors reach them through a proxy,
 * which simulates outages.
 */
class EvmChainUnderTest implements ChainUnderTest {
  private final TestNode node;
  private final FinalityProof finality;
  private final TestBridge bridge;
  private final MisbehavingRpc proxy;

  EvmChainUnderTest(TestNode node, FinalityProof finality) throws IOException {
    this.node = node;
    this.finality = finality;
    this.bridge = new TestBridge(node);
    this.proxy = MisbehavingRpc.inFrontOf(node);
  }

  BridgeAddress inbox() {
    return bridge.inbox();
  }

  @Override
  public StreamId outgoing() {
    return bridge.outgoing();
  }

  @Override
  public Accumulator accumulator() {
    return new KeccakAccumulator();
  }

  @Override
  public ChainConnector connect() {
    return bridge.connectorWithDefaultLimits(finality, proxy.url());
  }

  @Override
  public void send(int entries) {
    bridge.send(entries);
  }

  @Override
  public void makeFinal() {
    node.mine(2);
  }

  @Override
  public Delivery delivery(long first, long last) {
    return bridge.delivery(first, last);
  }

  @Override
  public void disconnect() {
    proxy.inject(MisbehavingRpc.Fault.CLOSED_SOCKET);
  }

  @Override
  public void reconnect() {
    proxy.clearFaults();
  }

  @Override
  public void close() {
    proxy.close();
  }
}
