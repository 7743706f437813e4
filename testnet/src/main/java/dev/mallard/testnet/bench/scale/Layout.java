package dev.mallard.testnet.bench.scale;

import dev.mallard.config.KeyLocation;
import dev.mallard.config.NodeConfig;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.provider.LedgerChain;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The chains, keys and ports of a run, which every process derives identically from the seed. Nodes
 * are numbered chain by chain, in the order of the validator sets.
 */
final class Layout {
  static final String HOST = "127.0.0.1";
  private static final RsmId HUB = new RsmId(1);

  /**
   * The number of peer addresses in a node's configuration for each remote chain. The node
   * discovers the chain's other peers through these.
   */
  private static final int CONTACTS = 3;

  private static final int POLL_MILLIS = 1_000;
  private static final int HEAD_AGE_SECONDS_MAX = 600;
  private static final NodeConfig.Delivery DELIVERY =
      new NodeConfig.Delivery(12, 12_000_000, 10_000, 1_800, 168);

  private final Plan plan;
  private final int validators;
  private final List<BridgeKey> keys = new ArrayList<>();
  private final List<Registry> registries = new ArrayList<>();
  private final Set<Integer> silent = new HashSet<>();

  /** The parameters from which a process derives the layout. */
  record Plan(ScaleSettings settings, long seed, int firstPort) {}

  Layout(Plan plan) {
    this.plan = plan;
    this.validators = plan.settings().validators();
    SignatureScheme scheme = SignatureSchemes.fastest();
    Random random = new Random(plan.seed());
    for (int chain = 0; chain <= plan.settings().remotes(); chain++) {
      List<BridgeKey> own = new ArrayList<>();
      while (own.size() < validators) {
        byte[] secret = new byte[BridgeKey.BYTES];
        random.nextBytes(secret);
        own.add(BridgeKey.of(scheme, secret));
      }
      own.sort(Comparator.comparing(BridgeKey::address));
      keys.addAll(own);
      registries.add(newRegistry(chain * validators));
      List<Integer> candidates = new ArrayList<>(nodesOf(chainOf(chain * validators)));
      candidates.removeIf(node -> node == plan.settings().isolatedNode());
      Collections.shuffle(candidates, random);
      silent.addAll(candidates.subList(0, plan.settings().silent()));
    }
  }

  private Registry newRegistry(int first) {
    List<RegistryEntry> entries = new ArrayList<>();
    for (int i = 0; i < validators; i++) {
      Validator validator = new Validator(i, key(first + i).address(), Stake.of(1));
      entries.add(new RegistryEntry(validator, endpoint(first + i).toString()));
    }
    return Registry.of(chainOf(first), Epoch.FIRST, entries, FaultModel.bft(Stake.of(validators)));
  }

  /**
   * Returns the streams in both directions between the first chain (the hub) and each other chain.
   */
  static List<StreamId> streams(ScaleSettings settings) {
    return IntStream.rangeClosed(1, settings.remotes())
        .mapToObj(remote -> new StreamId(HUB, new RsmId(HUB.value() + remote)))
        .flatMap(stream -> Stream.of(stream, stream.reverse()))
        .toList();
  }

  RsmId chainOf(int node) {
    return new RsmId(HUB.value() + node / validators);
  }

  private static int chainIndex(RsmId chain) {
    return (int) (chain.value() - HUB.value());
  }

  private List<Integer> nodesOf(RsmId chain) {
    int first = chainIndex(chain) * validators;
    return IntStream.range(first, first + validators).boxed().toList();
  }

  Registry registry(RsmId chain) {
    return registries.get(chainIndex(chain));
  }

  BridgeKey key(int node) {
    return keys.get(node);
  }

  /**
   * Returns whether the node is one of those that stop sending in the benchmark phase that
   * simulates failed validators.
   */
  boolean isSilent(int node) {
    return silent.contains(node);
  }

  private Endpoint endpoint(int node) {
    return new Endpoint(HOST, plan.firstPort() + node);
  }

  /**
   * Returns the node's configuration. Its keystore and chain URL are placeholders, because {@link
   * HostedNode} supplies the key and the chain.
   */
  NodeConfig config(int node, Path folder) {
    RsmId own = chainOf(node);
    List<NodeConfig.Remote> remotes =
        streams(plan.settings()).stream()
            .filter(stream -> stream.source().equals(own))
            .map(stream -> remote(stream.destination(), node))
            .toList();
    return new NodeConfig(
        new NodeConfig.Identity(new KeyLocation.Keystore(folder, folder)),
        new NodeConfig.Chain(
            own, new LedgerChain(folder.toUri()), POLL_MILLIS, HEAD_AGE_SECONDS_MAX),
        remotes,
        new NodeConfig.Net(Optional.empty(), HOST, endpoint(node).port(), Protection.SIGNED),
        new NodeConfig.Api(HOST, 0, Optional.empty()),
        folder,
        parameters(),
        DELIVERY);
  }

  /**
   * Returns the default protocol parameters, with their timeouts and intervals multiplied by the
   * block interval in whole seconds (at least 1). The defaults suit one-second blocks. Many nodes
   * on few cores respond slowly and need longer blocks; with the default timeouts they would treat
   * late bundles as lost.
   */
  private C3bParameters parameters() {
    C3bParameters defaults = C3bParameters.defaults();
    int factor = Math.max(1, plan.settings().blockMillis() / 1_000);
    return new C3bParameters(
        defaults.windowBundles(),
        defaults.windowBytes(),
        defaults.phiBits(),
        defaults.quantum(),
        factor * defaults.tickMillis(),
        factor * defaults.lossTimeoutMillisInitial(),
        factor * defaults.lossTimeoutMillisMin(),
        factor * defaults.lossTimeoutMillisMax(),
        factor * defaults.ackIntervalMillis(),
        factor * defaults.heartbeatMillis(),
        defaults.fetchBatchBundles());
  }

  private NodeConfig.Remote remote(RsmId chain, int node) {
    List<Endpoint> contacts =
        IntStream.range(node, node + CONTACTS)
            .mapToObj(i -> endpoint(chainIndex(chain) * validators + i % validators))
            .toList();
    return new NodeConfig.Remote(
        chain, chain.asAddress(), Optional.empty(), contacts, Optional.empty());
  }
}
