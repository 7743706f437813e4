package dev.mallard.node;

import dev.mallard.config.KeyLocation;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.reload.BridgeSignerView;
import dev.mallard.node.reload.Replaceable;
import dev.mallard.node.watchdog.Watchdog;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import java.io.IOException;

/** The node's bridge key. A reload may change how a remote signer is reached, but not the key. */
final class NodeKey {
  private final NodeEnvironment environment;
  private final SignatureScheme scheme;
  private final Watchdog watchdog;
  private final Replaceable<BridgeSigner> signer;
  private final BridgeSigner view;

  NodeKey(NodeConfig config, NodeEnvironment environment, SignatureScheme scheme, Watchdog watchdog)
      throws IOException {
    this.environment = environment;
    this.scheme = scheme;
    this.watchdog = watchdog;
    // Only a remote signer needs the watchdog. A key held in this process signs without I/O, so it
    // cannot stall.
    boolean isRemote = config.identity().key() instanceof KeyLocation.Signer;
    BridgeSigner first = isRemote ? watched(config) : environment.key(config, scheme);
    this.signer = new Replaceable<>(first, _ -> {});
    this.view = isRemote ? new BridgeSignerView(signer.view()) : first;
  }

  private BridgeSigner watched(NodeConfig config) throws IOException {
    return watchdog.signer(() -> environment.key(config, scheme));
  }

  BridgeSigner view() {
    return view;
  }

  /**
   * Fails if the remote signer that {@code next} configures cannot sign. The failure is ignored if
   * the signer in use is failing too.
   */
  void requireUsable(NodeConfig next) throws IOException {
    try {
      environment.key(next, scheme).probe();
    } catch (SignerUnavailableException unusable) {
      if (view.failureReason().isEmpty()) {
        throw new IOException(
            "the signer cannot be used with these settings: " + unusable.getMessage(), unusable);
      }
    }
  }

  void replace(NodeConfig next) throws IOException {
    signer.replace(watched(next));
  }
}
