package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkStateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MallardTestnetTest {
  @TempDir private Path temp = Path.of("");

  @Test
  void anUnknownMicrobenchmarkIsNamedInTheError() {
    mallard("bench parts codec").fails("no benchmark's name contains 'codec'");
  }

  @Test
  void helpNamesEveryCommand() {
    String help = mallard("--help").succeeds().out();
    for (String command :
        List.of(
            "demo",
            "testnet",
            "transfer",
            "message",
            "status",
            "deploy",
            "init",
            "validator",
            "connect",
            "check",
            "run,",
            "gas")) {
      assertContains(help, "  " + command + " ");
    }
  }

  @Test
  void aUsageErrorShowsNoPasswordOfAUrl() {
    mallard("demo --proxi http://u:hunter2@127.0.0.1:1").isUsageError("'http://…@127.0.0.1:1'");
  }

  @Test
  void theSuggestedStakesSuitTheChains() {
    mallard("demo --chains besu,evm --stakes 1,1,1,1").isUsageError("write 1,1,1,1/25,25,25,25");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--forgery | give only one of --routes and --forgery",
        "--chains=evm,evm | --routes requires --chains evm,evm,evm",
        "--chains=eth,evm,evm | --routes requires --chains evm,evm,evm",
        "--chains=evm,evm,bft | --routes requires --chains evm,evm,evm",
        "--transfers=20 | omit --transfers with --routes"
      })
  void theRouteDemoRefusesOtherDemosOptions(String option, String error) {
    mallard("demo", "--routes", option).isUsageError(error);
  }

  @Test
  void invalidArgumentsAreReportedBeforeAnythingStarts() {
    mallard("demo --stakes 1,2")
        .isUsageError("--stakes '1,2' has the stakes of 1 chain, but the network has 2");
    mallard("demo --chains geth").isUsageError("write avalanche, besu, etcd, eth, evm or bft");
    mallard("demo --chains etcd,bft").isUsageError("only as etcd,etcd or etcd,evm");
    mallard("demo --app reconcile").isUsageError("--app requires");
    mallard("testnet up --chains bft --stakes", "1/" + "9".repeat(24))
        .isUsageError("--stakes: 999");
    mallard("demo --transfers 1").isUsageError("--transfers 1 is not between");
    mallard("message 7").isUsageError("'7' is not a valid message ID");
    mallard("testnet status --seconds -1").isUsageError("--seconds -1 is not between");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          testnet up --chains etcd --members 2     | --members 2 is not 1, 3 or 5
          testnet up --members 3                   | --members is for etcd
          testnet up --chains etcd --stakes 1/1    | omit it with etcd
          testnet up --chains etcd,etcd,evm        | only as etcd,etcd or etcd,evm
          demo --chains etcd --members 1           | the demo kills a member
          demo --chains etcd,evm --seed 2          | --seed is for networks of EVM chains
          demo --chains etcd,evm --app mirror      | --app requires
          demo --chains cometbft                   | cometbft is supported only as cometbft,evm
          demo --chains algorand,bft               | algorand is supported only with one other chain
          demo --chains algorand,evm,evm           | algorand is supported only with one other chain
          demo --chains algorand --transfers 9     | omit it with algorand
          demo --chains algorand --messages 7      | --messages 7 is not between
          demo --chains algorand --stakes 1/1000001 | bonds at most 1000000 ALGO
          demo --messages 9                        | --messages requires an algorand chain
          demo --chains cometbft,bft               | cometbft is supported only as cometbft,evm
          demo --chains cometbft,evm --halt 2      | omit it with cometbft
          demo --chains evm,cometbft --stakes 1/999999999999 | a stake of at most
          bench soak --messages 5                  | --messages 5 is not between
          bench packages absent.tar.gz             | there is no package absent.tar.gz
          bench packages . --parts pigeon          | sustained
          bench packages . --windows 0             | --windows 0 is not between
          bench hyperlane --contenders pigeon      | hyperlane-serial
          bench hyperlane --singles 100            | --singles 100 is not between
          bench quick --rounds 0                   | --rounds 0 is not between
          bench quick --nic fast                   | --nic fast is not a rate
          bench quick --protocols pigeon           | all-to-all
          bench full --resume                      | --resume needs --json
          bench full --replicas 4,5                | has 5 replicas
          bench full --experiments false-acks --protocols one-shot | select no measurement
          bench etcd --members 4                   | --members 4 is not 1, 3 or 5
          bench etcd --rounds 0                    | --rounds 0 is not between
          bench etcd --part snapshot --load single | --load does not apply
          bench etcd --keys 10,0                   | --keys 0 is not between
          bench etcd --part snapshot --seconds 2   | --seconds does not apply
          """)
  void invalidEtcdArgumentsAreReportedBeforeAnythingStarts(String command, String message) {
    mallard(command).isUsageError(message);
  }

  @Test
  void statusShowsEachGovernanceNoticeOnceAndStaysHealthy() throws IOException {
    byte[] status =
        """
        {"ready": true, "node": {"stake": "1"}, "chain": {"id": 1}, "health": [
          {"code": "governance", "component": "governance 1", "ok": true, "detail": "announced", "isNotice": true},
          {"code": "governance", "component": "governance 2", "ok": true, "detail": "nothing is pending"},
          {"code": "price", "component": "price 1-2", "ok": true, "detail": "the range moved", "isNotice": true}]}
        """
            .getBytes(StandardCharsets.UTF_8);
    StubHttpServer api =
        StubHttpServer.start(
            "/v1/status",
            exchange -> {
              exchange.sendResponseHeaders(200, status.length);
              exchange.getResponseBody().write(status);
              exchange.close();
            });
    try {
      writeNetworkOfTwoNodes(api.port());
      NetworkStatus polled =
          NetworkStatus.of(LocalNetwork.view(new NetworkFolder(temp)), Duration.ZERO);
      assertEquals(
          List.of("Warning: governance 1: announced", "Warning: price 1-2: the range moved"),
          new NetworkTable(polled)
              .lines().stream().filter(line -> line.startsWith("Warning")).toList());
      assertTrue(polled.isHealthy());
    } finally {
      api.close();
    }
  }

  /**
   * Writes the state file of a network without processes, whose two nodes both have the given REST
   * port.
   */
  private void writeNetworkOfTwoNodes(int restPort) throws IOException {
    List<NetworkState.Side> sides = new ArrayList<>();
    for (int chain = 1; chain <= 2; chain++) {
      var process = new NetworkState.Running("node-" + chain + "-0", Integer.MAX_VALUE, 0, "log");
      var node = new NetworkState.Node(0, "1", "0xab", restPort, 0, "node.toml", process);
      sides.add(new NetworkState.Side(chain, List.of(), Optional.empty(), List.of(node)));
    }
    NetworkStateFile.write(
        new NetworkFolder(temp), new NetworkState(NetworkState.FORMAT, true, "1/1", sides));
  }

  @Test
  void commandsOnANetworkThatDoesNotRunSayHowToStartOne() {
    String dir = temp.resolve("none").toString();
    for (String command :
        List.of(
            "status",
            "testnet status",
            "testnet kill node-31337-0",
            "testnet restart node-31337-0",
            "testnet halt 31337",
            "testnet resume 31337",
            "testnet stake node-31337-0 1",
            "testnet churn",
            "validator status",
            "transfer --amount 1")) {
      assertContains(mallard(command, "--dir", dir).fails().err(), "mallard testnet up");
    }
    mallard("message 1-2-3 --dir", dir).fails("--dir");
    assertContains(mallard("testnet down", "--dir", dir).succeeds().out(), "no network in");
  }
}
