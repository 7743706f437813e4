package dev.mallard.algorand.port;

import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.PeerBox;
import dev.mallard.family.TokenBridgePort;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the TokenBridge of an Algorand network. */
record AlgorandTokenBridge(AlgorandDeployment deployment) implements TokenBridgePort {
  @Override
  public BridgeAddress address() throws IOException {
    return ShortAddresses.ofApplication(deployment.tokens().client().id());
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return deployment.tokens().peer(remote).map(PeerBox::bridge);
  }
}
