package dev.mallard.app;

import dev.mallard.app.cli.check.NodeDependencies;
import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.Connectors;
import dev.mallard.node.ContractServices;
import dev.mallard.node.MallardNode;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.security.SecureRandom;

/**
 * Opens a node's components for {@code mallard check --live} in the same way as {@link MallardNode}
 * does.
 */
public final class ConfiguredNodeDependencies implements NodeDependencies {
  private final SignatureScheme scheme = SignatureSchemes.fastest();

  @Override
  public BridgeSigner bridgeKey(NodeConfig config) throws IOException {
    BridgeSigner key = config.identity().key().open(scheme);
    try {
      key.probe();
    } catch (SignerUnavailableException unreachable) {
      throw new IOException(unreachable.getMessage(), unreachable);
    }
    return key;
  }

  /**
   * Connects to the local chain with a randomly generated key, because {@code mallard check} sends
   * no transactions.
   */
  @Override
  public ChainConnector connect(NodeConfig config) throws IOException {
    return Connectors.open(config, BridgeKey.generate(scheme, new SecureRandom()));
  }

  @Override
  public Registry localRegistry(NodeConfig config) throws IOException {
    return Connectors.localValidators(config).read();
  }

  @Override
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    return ContractServices.remoteRegistry(chain, registry);
  }
}
