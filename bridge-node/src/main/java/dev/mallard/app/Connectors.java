package dev.mallard.app;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.cometbft.AbciAccount;
import dev.mallard.chain.cometbft.AbciConnector;
import dev.mallard.chain.cometbft.LightClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.share.Applier;
import dev.mallard.chain.etcd.share.Clerk;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.PayloadStore;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.client.KeySigner;
import dev.mallard.setup.Ledgers;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** What a configuration says of chains, as the connector of their family provides it. */
final class Connectors {
  private static final String PROVEN_BLOCK = "proven-block";
  private static final String PAYLOADS = "payloads";

  private Connectors() {}

  /** The local chain; never fails because it is away. */
  static ChainConnector open(NodeConfig config, BridgeSigner key) throws IOException {
    return switch (config.chain().place()) {
      case NodeConfig.Abci abci -> abci(config, abci, Optional.of(new KeySigner(key)));
      case NodeConfig.Contracts contracts -> evm(config, contracts, key);
      case NodeConfig.Ledger ledger -> ledger(config, ledger, key.address());
    };
  }

  private static LedgerConnector ledger(
      NodeConfig config, NodeConfig.Ledger place, BridgeAddress key) throws IOException {
    LedgerDesk desk =
        new LedgerDesk(
            config.chain().id(),
            Ledgers.open(place.url()),
            InstantSource.system(),
            Optional.of(
                new PayloadStore(
                    config.dataFolder().resolve(PAYLOADS),
                    key,
                    config.net().protection().isSigned())));
    return new LedgerConnector(
        desk,
        desk.ledger() instanceof EtcdLedger etcd
            ? Optional.of(new Applier(etcd, desk))
            : Optional.empty(),
        key,
        Duration.ofMillis(config.chain().pollMillis()),
        Duration.ofSeconds(config.chain().headAgeSecondsMax()).dividedBy(3));
  }

  /** What a node beside etcd runs besides; not started yet. */
  static Optional<Clerk> clerk(NodeConfig config, ChainConnector chain, BridgeAddress key) {
    return chain instanceof LedgerConnector ledger
            && ledger.desk().ledger() instanceof EtcdLedger etcd
        ? Optional.of(new Clerk(etcd, ledger.desk(), key, config.net().endpoint().orElseThrow()))
        : Optional.empty();
  }

  private static EvmConnector evm(NodeConfig config, NodeConfig.Contracts chain, BridgeSigner key) {

    EvmOptions options =
        new EvmOptions(
            config.chain().id(),
            chain.rpcUrls(),
            chain.webSocketUrl(),
            chain.outbox(),
            chain.inbox(),
            chain.registry(),
            chain.bridge(),
            chain.deploymentBlock(),
            Duration.ofSeconds(config.chain().headAgeSecondsMax()),
            RpcLimits.DEFAULT,
            chain.profile().fees(config.delivery().gasMax()));
    return new EvmConnector(
        options,
        chain.profile(),
        finality(config, chain),
        new KeccakAccumulator(),
        new KeySigner(key),
        InstantSource.system());
  }

  /** The validators of the chain that the node runs beside. */
  static ValidatorList localValidators(NodeConfig config) throws IOException {
    return switch (config.chain().place()) {
      case NodeConfig.Abci abci -> abci(config, abci, Optional.empty());
      case NodeConfig.Contracts chain ->
          new RegistryReader(
              config.chain().id(), chain.registry(), chain.rpcUrls(), chain.profile());
      case NodeConfig.Ledger place -> ledger(config, place, BridgeAddress.ZERO).desk().validators();
    };
  }

  /** Those of another chain. Nothing but addresses is taken from it: any of its nodes may lie. */
  static Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry)
      throws IOException {
    // A hint needs no finality, so the newest block serves under any rule.
    return new RegistryReader(chain, registry.address(), registry.rpcUrls(), ChainProfile.INSTANT)
        .read();
  }

  private static AbciConnector abci(
      NodeConfig config, NodeConfig.Abci place, Optional<AbciAccount> account) {
    return new AbciConnector(
        config.chain().id(),
        place.proofs(),
        config.dataFolder().resolve(PROVEN_BLOCK),
        account,
        InstantSource.system());
  }

  private static FinalityProof finality(NodeConfig config, NodeConfig.Contracts chain) {
    return chain
        .proofs()
        .<FinalityProof>map(proofs ->
            new LightClient(
                proofs, config.dataFolder().resolve(PROVEN_BLOCK), InstantSource.system()))
        .orElse(FinalityProof.NODE_IS_TRUSTED);
  }
}
