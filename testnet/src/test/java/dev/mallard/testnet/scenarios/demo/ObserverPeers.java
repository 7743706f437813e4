package dev.mallard.testnet.scenarios.demo;

import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.PeerNetworkOptions;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkState;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Passive peers that take the place of the last validator of each chain. Each uses the key and port
 * of a killed node and speaks the wire protocol over TLS, so it receives what a validator receives,
 * but it sends no attestations, acks or bundles. The replaced validators should have so little
 * stake that the others form a quorum without them.
 */
public final class ObserverPeers implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 20;

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2).setPreferNativeTransport(true));
  private final ObservedMessages observed = new ObservedMessages();
  private final List<PeerNetwork> networks = new ArrayList<>();

  private ObserverPeers() {}

  /** Kills the last node of each chain and starts an observer in its place. */
  public static ObserverPeers replaceLast(LocalNetwork network) throws IOException {
    ObserverPeers observers = new ObserverPeers();
    try {
      for (int side = 0; side < network.state().sides().size(); side++) {
        int last = network.state().sides().get(side).nodes().size() - 1;
        network.killNode(side, last);
        observers.start(network, side, last);
      }
      return observers;
    } catch (IOException | RuntimeException failure) {
      observers.close();
      throw failure;
    }
  }

  private void start(LocalNetwork network, int side, int index) throws IOException {
    List<Registry> registries = new ArrayList<>();
    List<SigningDomain> domains = new ArrayList<>();
    for (NetworkState.Side each : network.state().sides()) {
      registries.add(registry(each));
      String inbox = each.contracts().orElseThrow().inbox();
      domains.add(new SigningDomain(new RsmId(each.chainId()), BridgeAddress.fromHex(inbox)));
    }
    NetworkState.Node node = network.state().sides().get(side).nodes().get(index);
    Path folder = network.folder().node(node.process().name());
    BridgeKey key =
        BridgeKeystore.load(
            folder.resolve("bridge-key.json"),
            folder.resolve("bridge-key.password"),
            SignatureSchemes.fastest());
    PeerNetwork observer =
        new PeerNetwork(
            vertx,
            new PeerNetworkOptions(
                key,
                registries.get(side).table(),
                domains,
                Optional.empty(),
                "127.0.0.1",
                node.peerPort(),
                Optional.of(folder.resolve("contacts")),
                NetLimits.defaults(),
                Protection.SIGNED),
            observed.listener(),
            _ -> {});
    registries.forEach(registry -> observer.addPeers(registry.table()));
    registries.forEach(observer::addRegistryEndpoints);
    networks.add(observer);
    await(observer.start().toCompletionStage().toCompletableFuture());
  }

  private static Registry registry(NetworkState.Side side) {
    List<RegistryEntry> entries = new ArrayList<>();
    BigInteger total = BigInteger.ZERO;
    for (NetworkState.Node node : side.nodes()) {
      Stake stake = new Stake(new BigInteger(node.stake()));
      Validator validator = new Validator(node.index(), BridgeAddress.fromHex(node.key()), stake);
      entries.add(new RegistryEntry(validator, "127.0.0.1:" + node.peerPort()));
      total = total.add(stake.units());
    }
    return Registry.of(
        new RsmId(side.chainId()), Epoch.FIRST, entries, FaultModel.bft(new Stake(total)));
  }

  private static void await(CompletableFuture<Void> done) throws IOException {
    try {
      done.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("an observer did not start or stop: " + e.getMessage(), e);
    }
  }

  /** Returns the combined record of the messages that the observers have received. */
  public ObservedMessages observed() {
    return observed;
  }

  /** Returns whether all observers are connected to the given node. */
  public boolean isConnected(ReplicaId node) {
    return networks.stream().allMatch(observer -> observer.isConnected(node));
  }

  /**
   * Returns whether no observer is connected to the given node, in which case all its messages have
   * been recorded.
   */
  public boolean isDisconnected(ReplicaId node) {
    return networks.stream().noneMatch(observer -> observer.isConnected(node));
  }

  @Override
  public void close() {
    networks.forEach(PeerNetwork::close);
    try {
      await(vertx.close().toCompletionStage().toCompletableFuture());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
