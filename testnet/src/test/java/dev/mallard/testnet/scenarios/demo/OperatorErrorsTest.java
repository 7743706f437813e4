package dev.mallard.testnet.scenarios.demo;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.Mallard.ConfiguredNodeDependencies;
import dev.mallard.cli.check.CheckCommand;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.DemoTransferRequest;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests that {@code mallard check} and the health checks report an operator's errors, each with its
 * remedy.
 */
@Tag("system")
final class OperatorErrorsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temp = Path.of("");

  @Test
  void errorsAreReportedByCheckAndByHealthOnBothChains() throws Exception {
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(temp.resolve("net")), "1/1");
    try (LocalNetwork network = NetworkStarter.start(plan, text -> {}, begun -> {});
        TokenBridgeClient bridge = TokenBridgeClient.open(network.state())) {
      for (NetworkState.Side side : network.state().sides()) {
        removeChainFiles(Path.of(side.nodes().getFirst().config()));
      }
      assertWrongContractsAreReported(network.state().sides().getFirst());
      for (int side = 0; side < 2; side++) {
        shortenDeliveryTimeout(network, side);
      }
      assertUnfundedAccountIsReportedOnBothChains(network, bridge);
      assertWrongRemoteInboxIsReported(network);
    }
  }

  /**
   * Removes {@code chain-files} from a configuration. With chain files, wrong addresses would be
   * reported before the node starts.
   */
  private static void removeChainFiles(Path config) throws IOException {
    String text = Files.readString(config);
    assertTrue(text.contains("\nchain-files = "), text);
    Files.writeString(config, text.replaceAll("\nchain-files = .*", ""));
  }

  private static void assertWrongContractsAreReported(NetworkState.Side side) {
    NetworkState.Contracts right = side.contracts().orElseThrow();
    String config = side.nodes().getFirst().config();
    assertTrue(check(config).contains("ok    coins: account 0x"), check(config));
    String swapped =
        check(
            config,
            "--set",
            "chain.outbox=" + right.inbox(),
            "--set",
            "chain.inbox=" + right.outbox());
    assertTrue(
        swapped.contains("FAIL  chain.outbox: " + right.inbox().toLowerCase(Locale.ROOT)), swapped);
    String other = check(config, "--set", "chain.inbox=" + right.token());
    assertTrue(other.contains("FAIL  chain.inbox"), other);
    assertTrue(other.contains("-> write " + right.inbox().toLowerCase(Locale.ROOT)), other);
  }

  private static String check(String config, String... more) {
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new CheckCommand(new ConfiguredNodeDependencies()))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .execute(
                Stream.concat(Stream.of("--live", "--config", config), Stream.of(more))
                    .toArray(String[]::new));
    return out + "exit code " + code;
  }

  /**
   * Restarts a chain's first node with {@code delivery.wait-seconds-max = 20}, so that it reports
   * an overdue message after 20 seconds. The default allows for chains whose finality takes 15
   * minutes.
   */
  private static void shortenDeliveryTimeout(LocalNetwork network, int side) throws Exception {
    Path config = Path.of(network.state().sides().get(side).nodes().getFirst().config());
    Files.writeString(config, "\n[delivery]\nwait-seconds-max = 20\n", StandardOpenOption.APPEND);
    network.killNode(side, 0);
    network.restartNode(side, 0);
  }

  private static String unready(LocalNetwork network, int side) {
    return network.api(network.state().sides().get(side).nodes().getFirst()).notReadyReason();
  }

  private static void awaitUnready(LocalNetwork network, int side, List<String> parts) {
    waitForProcess(
        () -> "the node to report " + parts + " in " + unready(network, side),
        TIMEOUT,
        () -> parts.stream().allMatch(unready(network, side)::contains));
  }

  private static void assertUnfundedAccountIsReportedOnBothChains(
      LocalNetwork network, TokenBridgeClient bridge) throws Exception {
    NetworkState.Side destination = network.state().sides().get(1);
    String account = destination.nodes().getFirst().key();
    setBalance(destination, account, "0x1");
    String sent =
        bridge.send(
            new DemoTransferRequest(
                new Route(0, 1),
                DemoTransferRequest.NATIVE,
                BigInteger.ONE,
                bridge.user(),
                0,
                "0x"));
    bridge.awaitIndex(0, sent);
    awaitUnready(
        network, 1, List.of("coins: account " + account, "a message has waited", "fund account"));
    awaitUnready(network, 0, List.of("no receipt reports its execution"));
    setBalance(destination, account, "0x3635c9adc5dea00000");
    for (int side = 0; side < 2; side++) {
      int now = side;
      waitForProcess(
          () -> "the node to be ready\n" + unready(network, now),
          TIMEOUT,
          () -> unready(network, now).isEmpty());
    }
  }

  private static void assertWrongRemoteInboxIsReported(LocalNetwork network) throws Exception {
    String right = network.state().sides().get(1).contracts().orElseThrow().inbox();
    String wrong = "0x00000000000000000000000000000000000a11ce";
    Path config = Path.of(network.state().sides().getFirst().nodes().getFirst().config());
    String text = Files.readString(config);
    // The Inbox has the same address on both chains. Replace it only in the [remote] section, so
    // that the local address stays correct.
    int remote = text.indexOf("[remote]");
    Files.writeString(
        config, text.substring(0, remote) + text.substring(remote).replace(right, wrong));
    network.killNode(0, 0);
    network.restartNode(0, 0);
    awaitUnready(
        network,
        0,
        List.of("remote.inbox of 31338: " + wrong, "sign for " + right.toLowerCase(Locale.ROOT)));
    String output = check(config.toString());
    assertTrue(output.contains("FAIL  node, remote.inbox of 31338: " + wrong), output);
  }

  private static void setBalance(NetworkState.Side side, String account, String wei)
      throws IOException, InterruptedException {
    String call =
        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"anvil_setBalance\",\"params\":[\""
            + account
            + "\",\""
            + wei
            + "\"]}";
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpResponse<String> response =
          http.send(
              HttpRequest.newBuilder(URI.create(side.rpcUrl()))
                  .header("content-type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(call))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      assertEquals(200, response.statusCode(), response.body());
    }
  }
}
