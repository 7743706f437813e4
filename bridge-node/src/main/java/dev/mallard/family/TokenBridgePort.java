package dev.mallard.family;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the TokenBridge of a {@link Deployment}. */
public interface TokenBridgePort {
  BridgeAddress address() throws IOException;

  /** Returns the token bridge that this chain has bound for another. */
  Optional<BridgeAddress> peer(RsmId remote) throws IOException;
}
