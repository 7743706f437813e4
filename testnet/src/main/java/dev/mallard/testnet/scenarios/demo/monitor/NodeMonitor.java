package dev.mallard.testnet.scenarios.demo.monitor;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.evidence.BundleCounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Polls the status counters of a network's bridge nodes. A restart resets a node's counters, so the
 * last values seen from its earlier processes are added.
 */
public final class NodeMonitor {
  private final LocalNetwork network;
  private final Predicate<NetworkState.Node> isMonitored;
  private final List<MonitoredNode> nodes = new ArrayList<>();

  /** Monitors every node of the network. */
  public NodeMonitor(LocalNetwork network) {
    this(network, every -> true);
  }

  /** Monitors the nodes of the network that match the predicate. */
  NodeMonitor(LocalNetwork network, Predicate<NetworkState.Node> isMonitored) {
    this.network = network;
    this.isMonitored = isMonitored;
    addNewNodes();
  }

  private void addNewNodes() {
    Set<String> known = new HashSet<>();
    nodes.forEach(monitored -> known.add(monitored.node().name()));
    for (NetworkState.Side side : network.state().sides()) {
      for (NetworkState.Node node : side.nodes()) {
        if (isMonitored.test(node) && known.add(node.name())) {
          nodes.add(new MonitoredNode(side.chainId(), node));
        }
      }
    }
  }

  /** A monitored node and its latest status. */
  public static final class MonitoredNode {
    private final long chainId;
    private final NetworkState.Node node;
    private final List<NodeFigures> earlierRuns = new ArrayList<>();
    private Optional<NodeFigures> figures = Optional.empty();
    private boolean isReachable;

    private MonitoredNode(long chainId, NetworkState.Node node) {
      this.chainId = chainId;
      this.node = node;
    }

    /** Returns the id of the node's local chain. */
    public long chainId() {
      return chainId;
    }

    public NetworkState.Node node() {
      return node;
    }

    /** Returns whether the node responded to the latest poll. */
    public boolean isReachable() {
      return isReachable;
    }

    /** Returns the counters from the node's latest response, or empty if it has never responded. */
    public Optional<NodeFigures> figures() {
      return figures;
    }

    private void onResponse(Optional<NodeFigures> response) {
      isReachable = response.isPresent();
      if (response.isEmpty()) {
        return;
      }
      NodeFigures now = response.get();
      figures
          .filter(before -> before.startedMillis() != now.startedMillis())
          .ifPresent(earlierRuns::add);
      figures = response;
    }
  }

  /**
   * Returns the monitored nodes: first the initial ones, grouped by chain, and then those that
   * joined the network later.
   */
  public List<MonitoredNode> nodes() {
    return nodes;
  }

  /**
   * Polls all nodes in parallel. It uses platform threads, because an attack demo in the same JVM
   * can keep all virtual threads waiting.
   */
  public synchronized void refresh() {
    addNewNodes();
    try (ExecutorService workers = Executors.newThreadPerTaskExecutor(Thread::new)) {
      List<Callable<Optional<NodeFigures>>> requests = new ArrayList<>();
      nodes.forEach(monitored -> requests.add(() -> network.api(monitored.node()).figures()));
      List<Future<Optional<NodeFigures>>> responses = workers.invokeAll(requests);
      for (int i = 0; i < responses.size(); i++) {
        nodes.get(i).onResponse(responses.get(i).resultNow());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the bundle counters summed over all streams. */
  public synchronized BundleCounts counts() {
    return streams().stream().map(this::counts).reduce(BundleCounts.NONE, BundleCounts::plus);
  }

  /** Returns the bundle counters of one stream, including those of the nodes' earlier processes. */
  public synchronized BundleCounts counts(String stream) {
    List<NodeFigures.Source> runs =
        nodes.stream()
            .flatMap(node -> Stream.concat(node.earlierRuns.stream(), node.figures.stream()))
            .flatMap(run -> run.source(stream).stream())
            .toList();
    return new BundleCounts(
        highest(stream, NodeFigures.Source::built),
        runs.stream().mapToLong(NodeFigures.Source::crossings).sum(),
        runs.stream().mapToLong(NodeFigures.Source::resends).sum());
  }

  /**
   * Returns the highest value of {@code figure} that any source node of the stream reports, or 0 if
   * none has responded.
   */
  public long highest(String stream, ToLongFunction<NodeFigures.Source> figure) {
    return nodes.stream()
        .flatMap(node -> source(node, stream).stream())
        .mapToLong(figure)
        .max()
        .orElse(0);
  }

  /**
   * Returns the highest number of executed bundles that any destination node of the stream reports.
   */
  public long executed(String stream) {
    return nodes.stream()
        .flatMap(node -> destination(node, stream).stream())
        .mapToLong(NodeFigures.Destination::executed)
        .max()
        .orElse(0);
  }

  /** Returns the names of all streams. */
  public List<String> streams() {
    NetworkState state = network.state();
    return Route.all(state.sides().size()).stream()
        .map(route -> route.stream(state).toString())
        .toList();
  }

  /**
   * Returns whether no bundle is in flight: every validator's node responds, and reports all built
   * bundles as quacked (at the source) or as held and executed (at the destination).
   */
  public synchronized boolean isIdle() {
    return streams().stream().allMatch(this::isIdle);
  }

  private boolean isIdle(String stream) {
    long built = counts(stream).count();
    return nodes.stream()
        .filter(NodeMonitor::isValidator)
        .allMatch(monitored ->
            monitored.isReachable()
                && source(monitored, stream)
                    .map(s -> s.built() == built && s.quacked() == built)
                    .orElse(true)
                && destination(monitored, stream)
                    .map(d -> d.held() == built && d.executed() == built)
                    .orElse(true));
  }

  /**
   * Returns whether the node counts as a current validator, which it does unless its latest
   * response gave a stake of zero. A node reports zero if it is not in the validator set or is
   * still starting. The counters of an exited validator's node fall behind, because it gets no acks
   * for later bundles.
   */
  public static boolean isValidator(MonitoredNode node) {
    return node.figures().map(NodeFigures::stake).filter("0"::equals).isEmpty();
  }

  /**
   * Returns whether the node is ready, has built all bundles of its outgoing streams, and holds
   * every incoming bundle that any node reports as executed.
   */
  public synchronized boolean isCaughtUp(MonitoredNode node) {
    return node.isReachable()
        && node.figures().map(NodeFigures::ready).orElse(false)
        && streams().stream().allMatch(stream -> isCaughtUp(node, stream));
  }

  private boolean isCaughtUp(MonitoredNode node, String stream) {
    long built = counts(stream).count();
    long executed = executed(stream);
    return source(node, stream).map(s -> s.built() == built).orElse(true)
        && destination(node, stream).map(d -> d.held() >= executed).orElse(true);
  }

  private static Optional<NodeFigures.Source> source(MonitoredNode node, String stream) {
    return node.figures().flatMap(figures -> figures.source(stream));
  }

  private static Optional<NodeFigures.Destination> destination(MonitoredNode node, String stream) {
    return node.figures().flatMap(figures -> figures.destination(stream));
  }
}
