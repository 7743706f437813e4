package dev.mallard.evm.node;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.audit.GovernanceSource;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.node.NodeFeeds;
import dev.mallard.guide.ChainTraits;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Reads quotes, governance, fees, coverage and remote validator sets from the EVM contracts. */
public final class EvmNodeFeeds implements NodeFeeds {
  @Override
  public ChainTraits traits() {
    return ChainTraits.DEFAULT;
  }

  @Override
  public List<GovernanceFeed> governance(NodeConfig config, List<ChainDescriptor> files) {
    return GovernanceSource.of(config, ChainFile.among(files)).stream()
        .map(source ->
            new GovernanceFeed(
                source.id(),
                new GovernancePoller(source, InstantSource.system())::read,
                source::close))
        .toList();
  }

  @Override
  public List<FeeFeed> fees(NodeConfig config, List<ChainDescriptor> files) {
    return FeeSource.of(config, ChainFile.among(files)).stream()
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
