package dev.mallard.app.cli;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.chain.evm.NoEpochException;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.config.NodeConfig;
import dev.mallard.net.PeerProbe;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Tries everything that a node needs, in the order in which one thing depends on another. */
final class LiveCheck {
  private final NodeConfig config;
  private final NodeParts parts;
  private final LongSupplier wallClock;
  private final List<CheckRow> rows = new ArrayList<>();

  LiveCheck(NodeConfig config, NodeParts parts, LongSupplier wallClock) {
    this.config = config;
    this.parts = parts;
    this.wallClock = wallClock;
  }

  List<CheckRow> run() throws InterruptedException {
    EvmChain.of(config.chain())
        .ifPresent(
            contracts -> rows.addAll(new RpcChecks(config.chain(), contracts, wallClock).run()));
    for (HealthCheck check : config.chain().place().liveChecks()) {
      rows.add(new CheckRow(check.component(), check.ok(), check.detail(), check.remedy()));
    }
    Optional<Registry> local = localRegistry();
    KeyChecks keys = new KeyChecks(config, parts);
    rows.addAll(keys.run(local));
    rows.addAll(new InboxChecks(config, parts).run(keys.key().map(BridgeSigner::address)));
    rows.addAll(new RemoteChecks(config).run());
    if (local.isPresent()
        && keys.key().isPresent()
        && config.net().protection().isEncrypted()) { // a visitor speaks TLS

      rows.addAll(peers(local.get(), keys.key().get()));
    }
    rows.addAll(new HealthChecks(config.api()).run());
    return rows;
  }

  private List<CheckRow> peers(Registry local, BridgeSigner key) throws InterruptedException {
    BridgeAddress self = key.address();
    List<PeerChecks.Target> targets = new ArrayList<>(PeerChecks.Target.of(local, self));
    for (NodeConfig.Remote remote : config.remotes()) {
      remote
          .contacts()
          .forEach(contact ->
              targets.add(
                  new PeerChecks.Target(
                      "a node of chain " + remote.id(),
                      remote.id(),
                      Optional.empty(),
                      Optional.of(contact))));
      remote
          .registry()
          .flatMap(registry -> remoteRegistry(remote, registry))
          .ifPresent(there -> targets.addAll(PeerChecks.Target.of(there, self)));
    }
    return new PeerChecks(new PeerProbe(key, config.chain().id(), config.signsFor())).run(targets);
  }

  private Optional<Registry> localRegistry() {
    try {
      Registry registry = parts.localRegistry(config);
      rows.add(
          CheckRow.ok(
              "registry",
              String.format(
                  Locale.ROOT,
                  "%d validators, total stake %s",
                  registry.entries().size(),
                  registry.table().total())));
      return Optional.of(registry);
    } catch (IOException unreadable) {
      rows.add(
          CheckRow.fail(
              "registry",
              String.valueOf(unreadable.getMessage()),
              remedy(
                  unreadable,
                  EvmChain.of(config.chain()).isEmpty()
                      ? "fix the reported error, or the address below [chain]"
                      : "see the rpc rows above; if they are ok, correct chain.registry")));
      return Optional.empty();
    }
  }

  private static String remedy(IOException unreadable, String usual) {
    return unreadable instanceof NoEpochException ? NoEpochException.REMEDY : usual;
  }

  /** Only a way to find peers: without it they are heard of from others. */
  private Optional<Registry> remoteRegistry(
      NodeConfig.Remote remote, NodeConfig.RemoteRegistry registry) {
    try {
      return Optional.of(parts.remoteRegistry(remote.id(), registry));
    } catch (IOException unreadable) {
      rows.add(
          CheckRow.fail(
              "registry of chain " + remote.id(),
              String.valueOf(unreadable.getMessage()),
              remedy(
                  unreadable,
                  "correct registry or rpc-urls of its [[remote]], or write contacts = [\"host:port\"] of one of its nodes")));
      return Optional.empty();
    }
  }
}
