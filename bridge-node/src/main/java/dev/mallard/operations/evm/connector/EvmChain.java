package dev.mallard.operations.evm.connector;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.cometbft.LightClient;
import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.config.NodeConfig;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of an EVM chain with the bridge's contracts.
 *
 * @param registry the StakeRegistry contract, which lists the local validators and their endpoints
 * @param bridge the TokenBridge contract, used to display messages as token transfers and in
 *     configuration checks
 * @param deploymentBlock the block at which reading the Outbox starts
 * @param proofs the light client options that prove finality; empty if the chain's own node is
 *     trusted
 * @param profile overrides of the chain profile, which always include the finality rule
 * @param rpcQuorum how many of the RPC URLs must confirm the data that the node attests
 * @param routes the token routes that the chain's file lists
 */
public record EvmChain(
    List<URI> rpcUrls,
    Optional<URI> webSocketUrl,
    BridgeAddress outbox,
    BridgeAddress inbox,
    BridgeAddress registry,
    Optional<BridgeAddress> bridge,
    long deploymentBlock,
    Optional<LightClientOptions> proofs,
    ChainProfile profile,
    int rpcQuorum,
    List<BridgeAddress> routes)
    implements ConfiguredChain {
  /** The name of the file in the data folder that holds the newest verified block. */
  public static final String PROVEN_BLOCK = "proven-block";

  public EvmChain {
    rpcUrls = List.copyOf(rpcUrls);
    routes = List.copyOf(routes);
  }

  /** Returns a node's chain as an EVM chain, or empty if it belongs to another family. */
  public static Optional<EvmChain> of(NodeConfig.Chain chain) {
    return chain.familyConfig() instanceof EvmChain evm ? Optional.of(evm) : Optional.empty();
  }

  @Override
  public BridgeAddress inbox(RsmId chain) {
    return inbox;
  }

  @Override
  public EvmChain withBridge(BridgeAddress address) {
    return new EvmChain(
        rpcUrls,
        webSocketUrl,
        outbox,
        inbox,
        registry,
        Optional.of(address),
        deploymentBlock,
        proofs,
        profile,
        rpcQuorum,
        routes);
  }

  @Override
  public EvmChain withRoutes(List<BridgeAddress> listed) {
    return new EvmChain(
        rpcUrls,
        webSocketUrl,
        outbox,
        inbox,
        registry,
        bridge,
        deploymentBlock,
        proofs,
        profile,
        rpcQuorum,
        listed);
  }

  @Override
  public boolean hasCheckpoints() {
    return true;
  }

  @Override
  public ChainConnector open(NodeContext node) {
    EvmOptions options =
        new EvmOptions(
            node.chain(),
            rpcUrls,
            webSocketUrl,
            outbox,
            inbox,
            registry,
            bridge,
            deploymentBlock,
            node.headAgeMax(),
            RpcLimits.DEFAULT,
            profile.fees(node.gasMax()),
            routes);
    Path trusted = node.dataFolder().resolve(PROVEN_BLOCK);
    InstantSource clock = InstantSource.system();
    FinalityProof finality =
        proofs
            .<FinalityProof>map(light -> new LightClient(light, trusted, clock))
            .orElse(FinalityProof.NODE_IS_TRUSTED);
    return new EvmConnector(
        options,
        profile,
        finality,
        new KeccakAccumulator(),
        new NodeAccount(node),
        rpcQuorum,
        RpcEnvironment.system(options.limits()));
  }

  @Override
  public ValidatorList validators(NodeContext node) {
    return new RegistryReader(node.chain(), registry, rpcUrls, profile, rpcQuorum);
  }
}
