package dev.mallard.evm.node;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.audit.GovernanceSource;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.transfer.QuoteService;
import dev.mallard.family.ConfiguredChains;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.node.ContractServices;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The {@code ContractServices} for EVM chains, which read quotes, governance, fees, coverage and
 * remote validator sets from the contracts.
 */
public final class EvmServices implements ContractServices {
  @Override
  public BridgeGuide guide(NodeConfig config) throws IOException {
    return QuoteService.open(ChainFile.among(ConfiguredChains.read(config)));
  }

  @Override
  public List<GovernanceFeed> governance(NodeConfig config) throws IOException {
    return GovernanceSource.of(config, ChainFile.among(ConfiguredChains.read(config))).stream()
        .map(source -> new GovernanceFeed(source.id(), source::read, source::close))
        .toList();
  }

  @Override
  public List<FeeFeed> fees(NodeConfig config) throws IOException {
    return FeeSource.of(config, ChainFile.among(ConfiguredChains.read(config))).stream()
        .map(source -> new FeeFeed(source.stream(), source::read, source::close))
        .toList();
  }

  @Override
  public Optional<CoverageFeed> coverage(NodeConfig config) {
    return EvmChain.of(config.chain())
        .map(chain -> new CoverageSource(config.chain().id(), chain.rpcUrls(), chain.inbox()))
        .map(source -> new CoverageFeed(source::read, source::close));
  }

  @Override
  public Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    // The validator set read here is only advisory, so it need not be final. The INSTANT profile
    // reads it at the newest block, whatever the chain's finality rule.
    return new RegistryReader(chain, registry.address(), registry.rpcUrls(), ChainProfile.INSTANT)
        .read();
  }
}
