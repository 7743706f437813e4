package dev.mallard.testnet.demo;

import dev.mallard.client.NodeFigures;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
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
 * The figures of nodes. Counters of a node start again with its process: what its earlier runs had
 * counted when last seen is added.
 */
public final class NodeWatch {
  private final LocalNetwork network;
  private final Predicate<NetworkState.Node> isWatched;
  private final List<Watched> nodes = new ArrayList<>();

  /** A watch over every node of a network. */
  public NodeWatch(LocalNetwork network) {
    this(network, every -> true);
  }

  /** A watch over those nodes of a network that count. */
  NodeWatch(LocalNetwork network, Predicate<NetworkState.Node> isWatched) {
    this.network = network;
    this.isWatched = isWatched;
    findNewcomers();
  }

  private void findNewcomers() {
    Set<String> known = new HashSet<>();
    nodes.forEach(watched -> known.add(watched.node().name()));
    for (NetworkState.Side side : network.state().sides()) {
      for (NetworkState.Node node : side.nodes()) {
        if (isWatched.test(node) && known.add(node.name())) {
          nodes.add(new Watched(side.chainId(), node));
        }
      }
    }
  }

  /** A node with what it said last. */
  public static final class Watched {
    private final long chainId;
    private final NetworkState.Node node;
    private final List<NodeFigures> earlierRuns = new ArrayList<>();
    private Optional<NodeFigures> figures = Optional.empty();
    private boolean answers;

    private Watched(long chainId, NetworkState.Node node) {
      this.chainId = chainId;
      this.node = node;
    }

    /** The chain it runs beside. */
    public long chainId() {
      return chainId;
    }

    /** The node. */
    public NetworkState.Node node() {
      return node;
    }

    /** Whether it answered the last time it was asked. */
    public boolean answers() {
      return answers;
    }

    /** What it said last. */
    public Optional<NodeFigures> figures() {
      return figures;
    }

    private void onAnswer(Optional<NodeFigures> answer) {
      answers = answer.isPresent();
      if (answer.isEmpty()) {
        return;
      }
      NodeFigures now = answer.get();
      figures
          .filter(before -> before.startedMillis() != now.startedMillis())
          .ifPresent(earlierRuns::add);
      figures = answer;
    }
  }

  /** Every node that is watched, those of the first chain first, and who came later last. */
  public List<Watched> nodes() {
    return nodes;
  }

  /** Asks all nodes side by side, on platform threads: attacks crowd the virtual ones. */
  public synchronized void refresh() {
    findNewcomers();
    try (ExecutorService workers = Executors.newThreadPerTaskExecutor(Thread::new)) {
      List<Callable<Optional<NodeFigures>>> questions = new ArrayList<>();
      nodes.forEach(watched -> questions.add(() -> network.api(watched.node()).figures()));
      List<Future<Optional<NodeFigures>>> answers = workers.invokeAll(questions);
      for (int i = 0; i < answers.size(); i++) {
        nodes.get(i).onAnswer(answers.get(i).resultNow());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Bundles of all streams so far. */
  public synchronized BundleCounts counts() {
    return streams().stream().map(this::counts).reduce(BundleCounts.NONE, BundleCounts::plus);
  }

  /** Bundles of one stream so far. */
  public synchronized BundleCounts counts(String stream) {
    List<NodeFigures.Source> runs =
        nodes.stream()
            .flatMap(node -> Stream.concat(node.earlierRuns.stream(), node.figures.stream()))
            .flatMap(run -> run.source(stream).stream())
            .toList();
    return new BundleCounts(
        furthest(stream, NodeFigures.Source::built),
        runs.stream().mapToLong(NodeFigures.Source::crossings).sum(),
        runs.stream().mapToLong(NodeFigures.Source::resends).sum());
  }

  /** The highest that any node of a stream's source reports of a figure. */
  long furthest(String stream, ToLongFunction<NodeFigures.Source> figure) {
    return nodes.stream()
        .flatMap(node -> source(node, stream).stream())
        .mapToLong(figure)
        .max()
        .orElse(0);
  }

  /** The most bundles of a stream that any node has seen executed. */
  long executed(String stream) {
    return nodes.stream()
        .flatMap(node -> destination(node, stream).stream())
        .mapToLong(NodeFigures.Destination::executed)
        .max()
        .orElse(0);
  }

  /** The names of all streams. */
  public List<String> streams() {
    NetworkState state = network.state();
    return Route.all(state.sides().size()).stream()
        .map(route -> route.stream(state).toString())
        .toList();
  }

  /**
   * Whether nothing is on its way: every bundle built is known to all to be held and executed, and
   * every node that answers says so.
   */
  public synchronized boolean isQuiet() {
    return streams().stream().allMatch(this::isQuiet);
  }

  private boolean isQuiet(String stream) {
    long built = counts(stream).count();
    return nodes.stream()
        .filter(NodeWatch::isValidator)
        .allMatch(watched ->
            watched.answers()
                && source(watched, stream)
                    .map(s -> s.built() == built && s.quacked() == built)
                    .orElse(true)
                && destination(watched, stream)
                    .map(d -> d.held() == built && d.executed() == built)
                    .orElse(true));
  }

  /** Nobody acknowledges to a node that has left what it doesn't send. */
  static boolean isValidator(Watched node) {
    return node.figures().map(NodeFigures::stake).filter("0"::equals).isEmpty();
  }

  /** Whether a node holds and has seen executed what the best of its side has. */
  public synchronized boolean isCaughtUp(Watched node) {
    return node.answers()
        && node.figures().map(NodeFigures::ready).orElse(false)
        && streams().stream().allMatch(stream -> isCaughtUp(node, stream));
  }

  private boolean isCaughtUp(Watched node, String stream) {
    long built = counts(stream).count();
    long held = executed(stream);
    return source(node, stream).map(s -> s.built() == built).orElse(true)
        && destination(node, stream).map(d -> d.held() >= held).orElse(true);
  }

  private static Optional<NodeFigures.Source> source(Watched node, String stream) {
    return node.figures().flatMap(figures -> figures.source(stream));
  }

  private static Optional<NodeFigures.Destination> destination(Watched node, String stream) {
    return node.figures().flatMap(figures -> figures.destination(stream));
  }
}
