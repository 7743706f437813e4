package dev.mallard.cli.common;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.cli.check.NodeDependencies;
import dev.mallard.config.NodeConfig;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.io.IOException;
import java.util.List;

/**
 * Fake node dependencies: a fixed bridge key and a local registry with one validator. Connecting to
 * a chain always fails.
 */
public final class FakeNodeDependencies implements NodeDependencies {
  private static final BridgeSigner KEY = Validators.key(7);

  private final BridgeAddress registered;

  FakeNodeDependencies(BridgeAddress registered) {
    this.registered = registered;
  }

  /** Returns dependencies whose bridge key is the registered validator's. */
  public static FakeNodeDependencies withRegisteredKey() {
    return new FakeNodeDependencies(KEY.address());
  }

  @Override
  public BridgeSigner bridgeKey(NodeConfig config) {
    return KEY;
  }

  @Override
  public ChainConnector connect(NodeConfig config) throws IOException {
    throw new ChainUnavailableException("no Inbox here");
  }

  @Override
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    throw new IOException("no registry there");
  }

  @Override
  public Registry localRegistry(NodeConfig config) {
    Validator self = new Validator(0, registered, Stake.of(10));
    return Registry.of(
        config.chain().id(),
        new Epoch(1),
        List.of(new RegistryEntry(self, "127.0.0.1:1")),
        FaultModel.bft(Stake.of(10)));
  }
}
