package dev.mallard.chain.algorand;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.chain.kit.VerifyingChain;
import dev.mallard.chain.kit.VerifyingConnectorKit;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the connector conformance tests on the applications in a real algod. */
@Tag("clients")
@ExtendWith(SharedAlgod.class)
final class AlgorandKitTest extends VerifyingConnectorKit {
  private final DevAlgod algod;

  AlgorandKitTest(DevAlgod algod) {
    this.algod = algod;
  }

  @Override
  protected VerifyingChain open(Path folder) throws IOException {
    return new Deployed(Deployment.deploy(algod));
  }

  private static final class Deployed implements VerifyingChain {
    private final TestBridge bridge;
    private final Deployment deployment;
    private final AlgodProxy proxy;

    Deployed(TestBridge bridge) throws IOException {
      this.bridge = bridge;
      this.deployment = Deployment.connect(bridge, remote().firstSet());
      this.proxy = new AlgodProxy(bridge.algod().http());
    }

    @Override
    public RemoteChain remote() {
      return new RemoteChain(
          RemoteStream.INCOMING,
          ShortAddresses.ofApplication(bridge.inbox().id()),
          Optional.of(TestRemote.OUTBOX));
    }

    @Override
    public StreamId outgoing() {
      return RemoteStream.OUTGOING;
    }

    @Override
    public boolean executesLater() {
      return true;
    }

    @Override
    public ChainConnector connect() {
      return Deployment.open(deployment.options("", proxy.url()), InstantSource.system());
    }

    @Override
    public void send(int entries) throws IOException {
      for (int i = 0; i < entries; i++) {
        Deployment.send(bridge, Bytes.of(i));
      }
    }

    /** Does nothing, because every block is final. */
    @Override
    public void makeFinal() {}

    @Override
    public void disconnect() {
      proxy.isDown = true;
    }

    @Override
    public void reconnect() {
      proxy.isDown = false;
    }

    @Override
    public void close() {
      proxy.close();
    }
  }
}
