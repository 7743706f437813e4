package dev.mallard.testnet.scenarios.demo;

import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.tx.gas.DefaultGasProvider;

/** Reads the Inboxes of both chains at their latest finalized blocks. */
public final class FinalizedInboxes implements AutoCloseable {
  private final List<ChainClient> chains = new ArrayList<>();
  private final List<Inbox> inboxes = new ArrayList<>();

  private FinalizedInboxes() {}

  /** Connects to the chains of a running network. */
  public static FinalizedInboxes open(NetworkState state) {
    FinalizedInboxes all = new FinalizedInboxes();
    for (NetworkState.Side side : state.sides()) {
      ChainClient chain = ChainClient.open(side.chainId(), side.rpcUrl());
      all.chains.add(chain);
      Inbox inbox =
          Inbox.load(
              side.contracts().orElseThrow().inbox(),
              chain.web3j(),
              chain.reader(),
              new DefaultGasProvider());
      inbox.setDefaultBlockParameter(DefaultBlockParameterName.FINALIZED);
      all.inboxes.add(inbox);
    }
    return all;
  }

  /**
   * Returns the number of the last bundle from the given source that a chain has executed in a
   * finalized block ([GC-3]).
   */
  public long executed(int side, RsmId source) throws IOException {
    try {
      return inboxes.get(side).stream(BigInteger.valueOf(source.value()))
          .send()
          .component2()
          .longValueExact();
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException("the Inbox does not respond", e);
    }
  }

  @Override
  public void close() {
    chains.forEach(ChainClient::close);
  }
}
