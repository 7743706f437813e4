package dev.mallard.evm.port;

import static dev.mallard.evm.port.EvmDeployment.number;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.TokenBridgePort;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the TokenBridge of an EVM chain. */
record EvmTokenBridge(DeployedChain chain) implements TokenBridgePort {
  @Override
  public BridgeAddress address() {
    return chain.file().bridge();
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return Optional.of(chain.peer(number(remote))).filter(peer -> !peer.equals(BridgeAddress.ZERO));
  }
}
