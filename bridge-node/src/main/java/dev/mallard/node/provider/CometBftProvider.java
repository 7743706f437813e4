package dev.mallard.node.provider;

import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.cometbft.AbciConnector;
import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.operations.evm.connector.EvmChain;
import dev.mallard.operations.evm.connector.NodeAccount;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/**
 * Provides the {@code cometbft} chain family: ABCI applications whose state is always read with
 * proofs.
 */
public final class CometBftProvider implements ConnectorProvider {
  @Override
  public String family() {
    return "cometbft";
  }

  @Override
  public Set<String> keys() {
    return Set.of(ProofsReader.ABCI_URLS, ProofsReader.TRUSTED_BLOCK, ProofsReader.TRUSTING_DAYS);
  }

  @Override
  public Set<String> secretKeys() {
    return Set.of(ProofsReader.ABCI_URLS);
  }

  @Override
  public String foreignKeyRemedy() {
    return "remove it: it cannot be combined with chain.abci-urls";
  }

  @Override
  public Set<String> reloadableKeys() {
    return Set.of(ProofsReader.ABCI_URLS);
  }

  @Override
  public Optional<ConfiguredChain> configure(ChainSettings settings) {
    return new ProofsReader(settings).readAbci().map(Application::new);
  }

  private record Application(LightClientOptions proofs) implements ConfiguredChain {
    @Override
    public AbciConnector open(NodeContext node) {
      return new AbciConnector(
          node.chain(),
          proofs,
          node.dataFolder().resolve(EvmChain.PROVEN_BLOCK),
          Optional.of(new NodeAccount(node)),
          InstantSource.system());
    }

    @Override
    public ValidatorList validators(NodeContext node) {
      return open(node);
    }
  }
}
