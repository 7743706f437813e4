package dev.mallard.testnet.convergence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.fixture.Waiter;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Compares the running nodes of the current build with the {@link Oracle}. It collects all
 * disagreements, and fails with them when it is closed.
 */
final class Auditor implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration AGREEMENT_TIMEOUT =
      Duration.ofSeconds(Long.getLong("convergence.seconds", 180));
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Set<String> IN_FLIGHT = Set.of("pending", "refund-pending");

  private final TwoChains bridge;
  private final Oracle oracle;
  private final Findings findings = new Findings();

  /**
   * For each node, the messages that had already reached their final state, in finalized blocks,
   * when that node last started.
   */
  private final Map<TestNode, Set<MessageId>> endedBeforeStart = new HashMap<>();

  /**
   * The nodes whose message index may keep gaps, because their RPC has pruned old logs. Their
   * responses must still be complete.
   */
  final Set<TestNode> withPrunedRpc = new HashSet<>();

  /** Disagreements by their description, each with its cases and the first case's response. */
  private static final class Findings {
    final Map<String, Set<String>> cases = new TreeMap<>();
    final Map<String, String> examples = new HashMap<>();

    void add(String problem, String where, String example) {
      cases.computeIfAbsent(problem, _ -> new LinkedHashSet<>()).add(where);
      examples.putIfAbsent(problem, example);
    }

    void add(String check, Response response, List<String> differences) {
      differences.forEach(difference ->
          add(
              check + ": " + difference,
              response.facts().id + " on " + response.node(),
              response.facts() + " " + response.json()));
    }

    void addAll(Findings other) {
      other.cases.forEach(
          (problem, all) -> all.forEach(where -> add(problem, where, other.examples.get(problem))));
    }

    String report() {
      StringBuilder text = new StringBuilder();
      cases.forEach((problem, all) ->
          text.append(
              "\n* "
                  + problem
                  + " ("
                  + all.size()
                  + "): "
                  + all
                  + "\n    "
                  + examples.get(problem)));
      return text.toString();
    }
  }

  private record Response(TestNode node, Facts facts, JsonNode json) {
    Expectation expected() {
      return new Expectation(facts, node.chain().equals(facts.id.stream().source()));
    }
  }

  Auditor(TwoChains bridge) {
    this.bridge = bridge;
    this.oracle = bridge.oracle;
  }

  /**
   * Starts a node unless it is running, and checks its first responses at once, while the node is
   * most likely to have outdated state.
   */
  void start(TestNode node) throws IOException {
    if (node.isCurrent()) {
      return;
    }
    oracle.read();
    endedBeforeStart.put(
        node,
        oracle.all().stream()
            .filter(facts -> new Expectation(facts, true).isFinal())
            .map(facts -> facts.id)
            .collect(Collectors.toSet()));
    bridge.finalizeBlocks();
    // A starting node trusts what its peers report. Wait until they have polled the blocks that
    // were just finalized, so that they report nothing outdated.
    Set<MessageId> ended = endedBeforeStart.get(node);
    await(
        "the running nodes have seen the finalized blocks",
        () ->
            fromEachNode(this::list).stream()
                .filter(response -> ended.contains(response.facts().id))
                .noneMatch(Auditor::lagsBehindItsChain));
    node.start();
    check(lookUp(node));
  }

  /**
   * Returns whether the responding node has yet to see the finalized block in which its own chain
   * executed the message or, on the source, received its receipt.
   */
  private static boolean lagsBehindItsChain(Response response) {
    JsonNode json = response.json();
    boolean isSource = response.node().chain().equals(response.facts().id.stream().source());
    String ending = isSource ? "receipt" : "executed";
    Optional<JsonNode> stage =
        json.path("stages")
            .valueStream()
            .filter(one -> one.path("stage").asString().equals(ending))
            .findAny();
    return stage
        .map(seen -> !seen.path("clock").asString().equals("block"))
        .orElse(!isSource || IN_FLIGHT.contains(json.path("status").asString("")));
  }

  /** Waits for a condition, and meanwhile checks the nodes' listings for false statements. */
  void await(String description, Callable<Boolean> condition) {
    Waiter.waitForProcess(
        () -> description + "; in flight: " + oracle.unexecuted(),
        TIMEOUT,
        POLL,
        () -> {
          check(fromEachNode(this::list));
          return condition.call();
        });
  }

  /** Waits until the chains have executed all entries, which include the receipts. */
  void awaitQuiet() {
    await("all entries are executed", () -> oracle.unexecuted().isEmpty());
    TwoChains.log("quiet, with " + oracle.all().size() + " entries");
  }

  /**
   * Waits until every node gives the complete facts of every entry, and records what stays wrong.
   */
  void awaitAgreement(String phase) {
    awaitQuiet();
    // Check the message lists first. A look-up by ID can make a node fetch missing data, which
    // would hide a gap in its lists.
    awaitNone(found -> compare(phase + ", listed", fromEachNode(this::list), found));
    awaitNone(found -> {
      compare(phase + ", by id", fromEachNode(this::lookUp), found);
      for (TestNode node : running()) {
        checkSearches(phase, node, found);
        if (!withPrunedRpc.contains(node)) {
          checkGaps(phase, node, found);
        }
      }
    });
    TwoChains.log(phase + ": " + findings.cases.size() + " kinds of disagreement");
  }

  private void awaitNone(Parallel.Job<Findings> audit) {
    AtomicReference<Findings> last = new AtomicReference<>();
    Optional<String> failure =
        Await.failure(
            AGREEMENT_TIMEOUT,
            POLL.multipliedBy(2),
            () -> {
              last.set(new Findings());
              audit.accept(last.get());
              return last.get().cases.isEmpty();
            });
    findings.addAll(last.get());
    failure
        .filter(error -> !error.isEmpty())
        .ifPresent(error -> findings.add("a request failed", error, ""));
  }

  private void compare(String check, List<Response> responses, Findings found) throws IOException {
    check(responses);
    for (Response response : responses) {
      var source = response.facts().id.stream().source();
      boolean hasCurrentSource = running().stream().anyMatch(node -> node.chain().equals(source));
      Expectation expected =
          new Expectation(response.facts(), response.expected().isAtSource(), hasCurrentSource);
      found.add(check, response, expected.complete(response.json()));
    }
  }

  private void checkSearches(String phase, TestNode node, Findings found) throws IOException {
    Map<String, Set<String>> results = new HashMap<>();
    for (Facts facts : oracle.all().stream().filter(each -> each.isTransfer).toList()) {
      for (String query :
          List.of(
              "/v1/messages?tx=" + facts.sent.transaction(),
              "/v1/messages?tx=" + facts.executed.transaction(),
              "/v1/transfers?account=" + bridge.chain(facts.id.stream().source()).user())) {
        if (!results.containsKey(query)) {
          results.put(query, node.search(query).keySet());
        }
        if (!results.get(query).contains(facts.id.toString())) {
          found.add(
              phase + ": " + query.substring(0, query.indexOf('=')) + " misses a transfer",
              facts.id + " on " + node,
              query);
        }
      }
    }
  }

  private static void checkGaps(String phase, TestNode node, Findings found) throws IOException {
    JsonNode streams = node.get("/v1/status").path("index");
    if (streams.size() != 2
        || streams
            .valueStream()
            .anyMatch(stream ->
                !stream.path("entryGaps").isEmpty() || !stream.path("blockGaps").isEmpty())) {
      found.add(
          phase + ": the status shows no complete index", node.toString(), streams.toString());
    }
  }

  /** Checks that no node calls a stream overdue whose messages have all been executed. */
  void checkNotOverdue(StreamId stream) throws IOException {
    for (TestNode node : running()) {
      node.overdue(stream)
          .ifPresent(warning ->
              findings.add(
                  "the status calls an executed message overdue",
                  node.toString(),
                  warning.toString()));
      JsonNode quote =
          node.get("/v1/quote?gas=100000&from=" + stream.source() + "&to=" + stream.destination());
      if (quote.required("warnings").findValuesAsString("code").contains("overdue")) {
        findings.add(
            "a quote warns of a wait behind an executed message",
            node.toString(),
            quote.toString());
      }
    }
  }

  /**
   * Records statements that are wrong at any moment. It reads the chains after the nodes have
   * responded.
   */
  private void check(List<Response> responses) throws IOException {
    oracle.read();
    for (Response response : responses) {
      JsonNode json = response.json();
      boolean isOld = endedBeforeStart.get(response.node()).contains(response.facts().id);
      String status = json.path("status").asString("");
      if (json.has("state")) {
        findings.add("false end", response, response.expected().falseEnd(json));
      }
      if (isOld && !json.has("unknown") && (IN_FLIGHT.contains(status) || status.equals("404"))) {
        findings.add(
            "ended before the node started", response, List.of(status + " instead of unknown"));
      }
    }
  }

  private List<TestNode> running() {
    return bridge.nodes.stream().filter(TestNode::isCurrent).toList();
  }

  private List<Response> fromEachNode(Parallel.Task<TestNode, List<Response>> read)
      throws IOException {
    return Parallel.map(running(), read).stream().flatMap(List::stream).toList();
  }

  private List<Response> list(TestNode node) throws IOException {
    Map<String, JsonNode> listed = node.search("/v1/messages?limit=200");
    return oracle.all().stream()
        .map(facts ->
            new Response(
                node, facts, listed.getOrDefault(facts.id.toString(), MissingNode.getInstance())))
        .toList();
  }

  private List<Response> lookUp(TestNode node) throws IOException {
    List<Response> responses = new ArrayList<>();
    for (Facts facts : oracle.all()) {
      responses.add(new Response(node, facts, node.get("/v1/messages/" + facts.id)));
    }
    return responses;
  }

  @Override
  public void close() {
    assertTrue(
        findings.cases.isEmpty(),
        () -> "the nodes disagree with the chains:" + findings.report() + "\n");
  }
}
