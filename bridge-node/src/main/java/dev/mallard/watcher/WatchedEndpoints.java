package dev.mallard.watcher;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.DataFolder;
import dev.mallard.watcher.key.Administrator;
import dev.mallard.watcher.key.ChainKey;
import dev.mallard.watcher.key.KeyGuardian;
import dev.mallard.watcher.key.KeyRoles;
import dev.mallard.watcher.key.RouteKey;
import dev.mallard.watcher.route.ListedRoutes;
import dev.mallard.watcher.route.RouteListing;
import dev.mallard.watcher.route.RouteView;
import dev.mallard.watcher.route.RpcRouteView;
import dev.mallard.watcher.route.WatchedRoute;
import dev.mallard.watcher.view.ChainView;
import dev.mallard.watcher.view.RpcView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * One chain to watch.
 *
 * @param files a copy of the chain file for each RPC endpoint
 * @param guardian the key with which to pause this chain, and to confirm its token routes' payouts
 * @param hasPausePolicy whether the operator has given a guardian's options with that key
 * @param path where the chain file is, so that the watcher can follow changes to its list of routes
 */
public record WatchedEndpoints(
    List<ChainDescriptor> files,
    Optional<AccountKey> guardian,
    boolean hasPausePolicy,
    Optional<Path> path) {
  public WatchedEndpoints {
    files = List.copyOf(files);
  }

  /** Describes a chain whose key, if it has one, is expected to pause. */
  public WatchedEndpoints(List<ChainDescriptor> files, Optional<AccountKey> guardian) {
    this(files, guardian, /* hasPausePolicy= */ true, Optional.empty());
  }

  RsmId id() {
    return files.getFirst().id();
  }

  String label() {
    return files.getFirst().label();
  }

  /** Returns the chain's id and its Inbox's address, which together identify the deployment. */
  String inbox() {
    return DataFolder.inboxOf(files.getFirst());
  }

  /**
   * The objects that all streams to one destination chain share.
   *
   * @param key the watcher's key on that chain
   * @param watched all of the watcher's chains
   * @param listing that chain's token routes
   */
  record Shared(
      Chains chains,
      Optional<ChainKey> key,
      KeyRoles roles,
      Set<RsmId> watched,
      RouteListing listing) {}

  /**
   * Returns the stream from this chain to another.
   *
   * @param own the key on this chain
   */
  WatchedStream streamTo(
      WatchedEndpoints destination, Shared shared, Optional<ChainKey> own, WatchContext context) {
    Map<RsmId, Administrator> administrators = new HashMap<>();
    own.ifPresent(key -> administrators.put(id(), key.asAdministrator(destination.id())));
    shared.key().ifPresent(key -> administrators.put(destination.id(), key.asAdministrator(id())));
    Path records =
        context
            .store()
            .folder()
            .resolve(context.scope().qualify("transactions-" + destination.id()));
    boolean hasRecovery =
        Stream.of(this, destination)
            .map(one -> Families.of(one.files.getFirst()).traits().texts())
            .allMatch(texts -> texts.whyUnsupported(Feature.RECOVERY).isEmpty());
    return new WatchedStream(
        new StreamId(id(), destination.id()),
        views(shared.chains(), destination.id()),
        destination.views(shared.chains(), id()),
        shared.key().map(key -> new KeyGuardian(key, id(), records, nonceCheck(), shared.roles())),
        administrators,
        hasRecovery,
        new ListedRoutes() {
          @Override
          public List<BridgeAddress> addresses() {
            return shared.listing().routes();
          }

          @Override
          public WatchedRoute open(BridgeAddress route) {
            return routeTo(destination, route, shared, records.resolve(route.toHex()), context);
          }
        });
  }

  private WatchedRoute routeTo(
      WatchedEndpoints destination,
      BridgeAddress route,
      Shared shared,
      Path records,
      WatchContext context) {
    if (Files.isDirectory(records)) {
      shared.key().ifPresent(ChainKey::onEarlierRoutePause);
    }
    Chains chains = shared.chains();
    Duration margin = context.settings().clockMargin();
    return new WatchedRoute(
        route,
        destination.files.stream()
            .<RouteView>map(file ->
                new RpcRouteView(
                    chains, () -> shared.listing().applyTo(file), route, files.getFirst()))
            .toList(),
        files.stream()
            .<RouteView.Source>map(file ->
                payouts ->
                    new SourceCheck(chains.open(file), destination.id())
                        .checkCauses(payouts, margin))
            .toList(),
        shared
            .key()
            .map(key -> new RouteKey(key, route, id(), records, nonceCheck(), shared.roles())),
        shared.watched());
  }

  private static StuckNonceCheck nonceCheck() {
    return new StuckNonceCheck(InstantSource.system());
  }

  List<AuditedEndpoint> audited(
      WatchContext context, Chains chains, RouteListing listing, BooleanSupplier isAdvancing)
      throws IOException {
    List<AuditedEndpoint> endpoints = new ArrayList<>();
    for (ChainDescriptor file : files) {
      endpoints.add(
          new AuditedEndpoint(
              context,
              chains,
              () -> listing.applyTo(file),
              "audit-" + id() + "-" + (endpoints.size() + 1),
              isAdvancing));
    }
    return endpoints;
  }

  private List<ChainView> views(Chains chains, RsmId remote) {
    return files.stream().<ChainView>map(file -> new RpcView(chains, file, remote)).toList();
  }
}
