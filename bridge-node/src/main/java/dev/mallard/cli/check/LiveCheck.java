package dev.mallard.cli.check;

import dev.mallard.chain.FailureKind;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.RoutineSettings;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.traits.FamilyTexts;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.operations.flow.node.ContractFacts;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.picsou.internal.net.PeerProbe;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Registry;
import dev.mallard.text.Percent;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Runs the checks of {@code mallard check --live}: tests a node's RPC endpoints, bridge key,
 * contracts and peers, and then queries the running node.
 */
final class LiveCheck {
  private final NodeConfig config;
  private final NodeDependencies dependencies;
  private final Chains chains;
  private final SetupStage stage;

  private final List<Finding> rows = new ArrayList<>();

  /** The local chain's family; empty for a chain without contracts. */
  private final Optional<Family> family;

  LiveCheck(NodeConfig config, NodeDependencies dependencies, Chains chains) {
    this(config, dependencies, chains, SetupStage.COMPLETE);
  }

  LiveCheck(NodeConfig config, NodeDependencies dependencies, Chains chains, SetupStage stage) {
    this.stage = stage;
    this.config = config;
    this.chains = chains;
    this.family = Families.of(config.chain());
    this.dependencies = dependencies;
  }

  /** Checks the local chain's RPC endpoints. */
  List<Finding> endpoints() {
    List<Finding> results = new ArrayList<>();
    family.ifPresent(own -> results.addAll(own.checkEndpoints(config.chain())));
    for (HealthCheck check : config.chain().familyConfig().liveChecks()) {
      // A connector reports a warning as a check that passes but has a remedy.
      Severity passed = check.remedy().isEmpty() ? Severity.OK : Severity.WARNING;
      Severity severity = check.ok() ? passed : Severity.ERROR;
      results.add(
          new Finding(Code.CONNECTOR, severity, check.component(), check.detail(), check.remedy()));
    }
    return results;
  }

  /**
   * Checks the contracts of all chains, and the key's balance after a top-up to {@code fundWei}.
   */
  List<Finding> beforeJoining(BridgeAddress key, List<ChainDescriptor> files, BigInteger fundWei) {
    Optional<Registry> _ = localRegistry();
    rows.addAll(inbox(Optional.of(key), files, fundWei));
    rows.addAll(new RemoteChecks(config, files, stage, chains).run());
    for (NodeConfig.Remote remote : config.remotes()) {
      Optional<Registry> _ =
          remote.registry().flatMap(registry -> remoteRegistry(remote, registry));
    }
    return rows;
  }

  List<Finding> run() throws InterruptedException {
    return run(Optional.empty());
  }

  /** Runs all checks, with the bridge key if the caller has opened it already. */
  List<Finding> run(Optional<BridgeSigner> opened) throws InterruptedException {
    rows.addAll(endpoints());
    List<ChainDescriptor> files = ConfiguredChains.valid(config);
    Optional<Registry> local = localRegistry();
    Optional<BridgeSigner> key = opened.or(this::bridgeKey);
    if (local.isPresent() && key.isPresent()) {
      rows.add(membership(local.get(), key.get().address(), files));
    }
    rows.addAll(inbox(key.map(BridgeSigner::address), files, BigInteger.ZERO));
    rows.addAll(new RemoteChecks(config, files, stage, chains).run());
    rows.addAll(contractFacts(files));
    rows.addAll(priceFeeds(files));
    if (local.isPresent() && key.isPresent() && config.net().protection().isEncrypted()) {
      // Peers are checked only if connections are encrypted, because PeerProbe supports only TLS.

      rows.addAll(peers(local.get(), key.get()));
    }
    rows.addAll(runningNode());
    return rows;
  }

  private List<Finding> inbox(
      Optional<BridgeAddress> key, List<ChainDescriptor> files, BigInteger fundWei) {
    return new InboxChecks(
            config, dependencies, stage, ConfiguredChains.currency(config.chain(), files), fundWei)
        .run(key);
  }

  /** Compares the configuration with the local contracts. */
  private List<Finding> contractFacts(List<ChainDescriptor> files) {
    ContractFacts facts = ContractFacts.NONE;
    try {
      // Read twice: the first pass learns the TokenBridge's address, and the second reads that
      // contract.
      for (int pass = 0; pass < 2 && family.isPresent(); pass++) {
        NodeConfig.Chain own = facts.applyTo(config, files, Map.of()).chain();
        facts = facts.update(NodeChain.requireLocal(own, files).openUnchecked(chains), config);
      }
    } catch (IOException unreadable) {
      return List.of(
          Finding.warning(
              Code.NOT_COMPARED,
              "connected chains",
              "could not read them: " + unreadable.getMessage(),
              "check again when the chain's RPC responds"));
    }
    return Stream.concat(
            facts.unserved(config).values().stream(),
            facts.contradictions(config, files).values().stream())
        .toList();
  }

  private List<Finding> priceFeeds(List<ChainDescriptor> files) {
    List<Finding> results = new ArrayList<>();
    config.routine().feed().ifPresent(feed -> results.add(priceFeed("price feed", feed, files)));
    for (NodeConfig.Remote remote : config.remotes()) {
      Optional.ofNullable(config.routine().prices().get(remote.id()))
          .flatMap(RoutineSettings.RemotePrice::feed)
          .ifPresent(
              feed -> results.add(priceFeed("price feed of", feed, files).about(remote.id())));
    }
    return results;
  }

  /**
   * Checks that a price feed contract gives a usable value. An unusable feed is only a warning,
   * because the node delivers messages without it.
   */
  private Finding priceFeed(String name, BridgeAddress feed, List<ChainDescriptor> files) {
    try {
      Deployment chain = NodeChain.requireLocal(config.chain(), files).openUnchecked(chains);
      BigDecimal price =
          chain.feed(feed).usableValue(feed, chain.time(), config.routine().feedAgeMax());
      return Finding.ok(
          Code.PRICE_FEED,
          name,
          feed.toHex() + " gives " + price.stripTrailingZeros().toPlainString());
    } catch (IOException unusable) {
      return Finding.warning(
          Code.PRICE_FEED,
          name,
          String.valueOf(unusable.getMessage()),
          "correct price-feed or routine.feed-age-seconds-max; until then, the node has no exchange"
              + " rate from this feed");
    }
  }

  private Optional<BridgeSigner> bridgeKey() {
    try {
      BridgeSigner opened = dependencies.bridgeKey(config);
      rows.add(Finding.ok(Code.BRIDGE_KEY, "bridge key", "can sign, address " + opened.address()));
      return Optional.of(opened);
    } catch (IOException locked) {
      rows.add(
          Finding.error(
              Code.BRIDGE_KEY,
              "bridge key",
              locked,
              "correct identity.keystore and identity.password-file, or identity.signer and"
                  + " identity.signer-key"));
      return Optional.empty();
    }
  }

  private Finding membership(Registry registry, BridgeAddress own, List<ChainDescriptor> files) {
    OptionalInt index = registry.table().indexOf(own);
    if (index.isEmpty() && hasLostStake(own, files)) {
      return Finding.error(
          Code.MEMBERSHIP,
          "registry",
          own + " is not in the StakeRegistry's validator set: " + KeyStatus.LOST_STAKE,
          "become an active validator of the chain again, then see `mallard validator status`");
    }
    if (index.isEmpty() && stage.isSetup()) {
      return Finding.pending(
          Code.MEMBERSHIP,
          "registry",
          own + " is registered, and enters the validator set in a later epoch");
    }
    return index.isPresent()
        ? Finding.ok(
            Code.MEMBERSHIP,
            "registry",
            String.format(
                Locale.ROOT,
                "this node is validator %d with %s of the stake, endpoint %s",
                index.getAsInt(),
                Percent.of(
                    registry.table().stakeOf(index.getAsInt()).units(),
                    registry.table().total().units()),
                registry.entry(index.getAsInt()).endpoint()))
        : Finding.error(
            Code.MEMBERSHIP,
            "registry",
            own + " is not in the StakeRegistry's validator set",
            "`mallard validator join` and wait for the next epoch, or correct identity.keystore or "
                + family
                    .map(local -> local.traits().texts().configKey("registry"))
                    .orElse("chain.registry")
                + ". A key that has left or was replaced may still run its node");
  }

  /**
   * Queries the running node, and returns its failing health checks. Returns one OK result if none
   * fails or the node's status cannot be read. The query is useful because a running node learns
   * facts from its peers that no local file or chain reveals, above all whether {@code
   * remote.inbox} is correct.
   */
  private List<Finding> runningNode() {
    Optional<JsonNode> status;
    try {
      status = NodeApi.of(config.api()).status();
    } catch (IOException noToken) {
      status = Optional.empty();
    }
    if (status.isEmpty() && stage.isSetup()) {
      return List.of(
          Finding.pending(Code.NODE, "node", "is not running here, or its status cannot be read"));
    }
    if (status.isEmpty()) {
      return List.of(
          Finding.ok(
              Code.NODE,
              "node",
              "is not running here, or its status cannot be read. Check again once it responds: it"
                  + " learns from its peers whether remote.inbox is correct"));
    }
    List<Finding> failed =
        status
            .get()
            .path("health")
            .valueStream()
            .filter(row -> !row.path("ok").asBoolean(true))
            .map(row -> stage.failingHealth(config.chain().id(), row))
            .toList();
    return failed.isEmpty()
        ? List.of(Finding.ok(Code.NODE, "node", "is running and healthy"))
        : failed;
  }

  private List<Finding> peers(Registry local, BridgeSigner key) throws InterruptedException {
    BridgeAddress self = key.address();
    List<PeerChecks.Target> targets = new ArrayList<>(PeerChecks.Target.of(local, self));
    for (NodeConfig.Remote remote : config.remotes()) {
      remote
          .contacts()
          .forEach(contact ->
              targets.add(
                  new PeerChecks.Target(
                      "a node of", remote.id(), Optional.empty(), Optional.of(contact))));
      remote
          .registry()
          .flatMap(registry -> remoteRegistry(remote, registry))
          .ifPresent(
              remoteValidators -> targets.addAll(PeerChecks.Target.of(remoteValidators, self)));
    }
    return new PeerChecks(new PeerProbe(key, config.chain().id(), config.signsFor()), stage)
        .run(targets);
  }

  private Optional<Registry> localRegistry() {
    try {
      Registry registry = InboxChecks.confirmingFailure(() -> dependencies.localRegistry(config));
      rows.add(
          Finding.ok(
              Code.REGISTRY,
              "registry",
              String.format(
                  Locale.ROOT,
                  "%s in epoch %d",
                  Plural.of(registry.entries().size(), "validator"),
                  registry.table().epoch().number())));
      return Optional.of(registry);
    } catch (IOException unreadable) {
      rows.add(
          stage.awaitsEpoch(config.chain().id(), unreadable)
              ? Finding.pending(Code.REGISTRY, "registry", SetupStage.AWAITS_EPOCH)
              : Finding.error(
                  Code.REGISTRY,
                  "registry",
                  unreadable,
                  family
                      .map(own -> localRemedy(own.traits().texts(), unreadable))
                      .orElse("fix the reported error, or the settings in [chain]")));
      return Optional.empty();
    }
  }

  private static String localRemedy(FamilyTexts texts, IOException unreadable) {
    return registryRemedy(
        unreadable,
        ("see the " + texts.endpointName() + " checks above;")
            + (" if they are ok, correct " + texts.configKey("registry")));
  }

  /**
   * Returns the advice for a failed read of a StakeRegistry: to wait if its first epoch has not
   * begun, and otherwise {@code correction}.
   */
  private static String registryRemedy(IOException failure, String correction) {
    return FailureKind.of(failure) == FailureKind.NO_EPOCH
        ? "wait until the administrators have run `mallard connect`"
        : correction;
  }

  private boolean hasLostStake(BridgeAddress key, List<ChainDescriptor> files) {
    Optional<NodeChain> local = NodeChain.local(config.chain(), files);
    try {
      return local.isPresent()
          && local.get().openUnchecked(chains).registry().status(key).hasLostStake();
    } catch (IOException unreadable) {
      return false; // The checks of the endpoints report a failing one.
    }
  }

  /**
   * Reads the validators in a remote chain's StakeRegistry. On an error, records a failed check and
   * returns empty. A node uses that registry only to find peers, and can also learn of them from
   * other peers.
   */
  private Optional<Registry> remoteRegistry(
      NodeConfig.Remote remote, NodeConfig.RemoteRegistry registry) {
    try {
      return Optional.of(
          InboxChecks.confirmingFailure(() -> dependencies.remoteRegistry(remote.id(), registry)));
    } catch (IOException unreadable) {
      Finding row =
          stage.awaitsEpoch(remote.id(), unreadable)
              ? Finding.pending(Code.REGISTRY, "registry of", SetupStage.AWAITS_EPOCH)
              : Finding.error(
                  Code.REGISTRY,
                  "registry of",
                  unreadable,
                  registryRemedy(
                      unreadable,
                      "correct registry or rpc-urls of its [[remote]], or write contacts ="
                          + " [\"host:port\"] of one of its nodes"));
      rows.add(row.about(remote.id()));
      return Optional.empty();
    }
  }
}
