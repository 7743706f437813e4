package dev.mallard.testnet.abci;

import dev.mallard.chain.cometbft.AbciConnector;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.chain.kit.VerifyingChain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Collections;

/**
 * Adapts a running ABCI chain to the connector test kit. Each instance connects the chain to a new
 * remote chain, which the kit simulates.
 */
final class AbciUnderTest implements VerifyingChain {
  private final AbciChain chain;
  private final RsmId other;
  private final TamperingRpcProxy rpc;

  AbciUnderTest(AbciChain chain, RsmId other) throws IOException {
    this.chain = chain;
    this.other = other;
    chain.run(0, "connect", remote().firstSet().toHexString(), "--chain=" + other.value());
    this.rpc = new TamperingRpcProxy(chain.url(0));
  }

  TamperingRpcProxy rpc() {
    return rpc;
  }

  @Override
  public StreamId outgoing() {
    return new StreamId(chain.id(), other);
  }

  @Override
  public RemoteChain remote() {
    return new RemoteChain(outgoing().reverse(), chain.id().asAddress());
  }

  @Override
  public AbciConnector connect() throws Exception {
    chain.awaitProven();
    return chain.connector(rpc.url());
  }

  @Override
  public void send(int entries) {
    chain.send(other, Collections.nCopies(entries, "hello"));
  }

  @Override
  public void makeFinal() throws Exception {
    chain.awaitProven();
  }

  @Override
  public void disconnect() {
    rpc.setInterceptor((path, upstream) -> {
      throw new IOException("cut");
    });
  }

  @Override
  public void reconnect() {
    rpc.setInterceptor((path, upstream) -> upstream.fetch(path));
  }

  @Override
  public void close() {
    rpc.close();
  }
}
