package dev.mallard.chain.evm;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.chain.kit.VerifyingChain;
import dev.mallard.chain.kit.VerifyingConnectorKit;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/**
 * Runs the connector conformance tests on the production contracts, including the tests that the
 * Inbox rejects invalid deliveries.
 */
@Tag("system")
final class RealContractsKitTest extends VerifyingConnectorKit {
  private static final StreamId OUTGOING = new StreamId(new RsmId(7001), new RsmId(7003));

  @Override
  protected VerifyingChain open(Path folder) throws Exception {
    return new Deployed(Anvil.start(folder, OUTGOING.source().value()));
  }

  private static final class Deployed implements VerifyingChain {
    private final Anvil anvil;
    private final RealContracts contracts;
    private final MisbehavingRpc proxy;

    Deployed(Anvil anvil) throws IOException {
      this.anvil = anvil;
      this.contracts = new RealContracts(anvil, TestBridge.OTHER);
      this.proxy = MisbehavingRpc.inFrontOf(anvil);
      contracts.connect(OUTGOING.destination(), remote().firstSet());
      anvil.fund(TestBridge.KEY.getAddress());
      anvil.mine(3);
    }

    @Override
    public RemoteChain remote() {
      return new RemoteChain(OUTGOING.reverse(), contracts.inbox());
    }

    @Override
    public StreamId outgoing() {
      return OUTGOING;
    }

    @Override
    public ChainConnector connect() {
      return TestBridge.connector(
          new EvmOptions(
              OUTGOING.source(),
              List.of(proxy.url()),
              Optional.empty(),
              contracts.outbox(),
              contracts.inbox(),
              contracts.registry(),
              Optional.empty(),
              0,
              Duration.ofHours(1),
              RpcLimits.DEFAULT,
              TestBridge.FEES));
    }

    @Override
    public void send(int entries) {
      for (int i = 0; i < entries; i++) {
        contracts.send(OUTGOING.destination(), 0, 0, new byte[] {(byte) i});
      }
    }

    @Override
    public void makeFinal() {
      anvil.mine(2);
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
      anvil.close();
    }
  }
}
