package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.check.CheckCommand;
import dev.mallard.cli.check.NodeDependencies;
import dev.mallard.cli.node.DoctorCommand;
import dev.mallard.cli.node.NodeCommand;
import dev.mallard.cli.node.NodeStarter;
import dev.mallard.config.ConfigFile;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandsTest {
  @TempDir private Path folder = Path.of("");
  private String file = "";

  /** A socket that is bound but not listening, so that its port refuses connections. */
  private final Socket reserved = new Socket();

  private String closedEndpoint = "";

  @BeforeEach
  void writeConfiguration() throws IOException {
    write("bridge-key.json", "{}");
    write("bridge-key.password", "hunter2-hunter2");
    reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    closedEndpoint = "127.0.0.1:" + reserved.getLocalPort();
    String example =
        ConfigFile.example()
            .replace("bridge.example.net:7001", closedEndpoint)
            .replace("port = 8001", "port = " + reserved.getLocalPort());
    file = write("node.toml", example).toString();
  }

  @AfterEach
  void releasePort() throws IOException {
    reserved.close();
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private CommandRun check(NodeDependencies dependencies, String... arguments) {
    return CommandRun.of(new CheckCommand(dependencies), arguments);
  }

  private static FakeNodeDependencies registered() {
    return FakeNodeDependencies.withRegisteredKey();
  }

  @Test
  void aValidConfigurationPassesTheCheck() {
    CommandRun run = check(registered(), "--config", file);
    assertEquals(ExitCode.OK, run.exitCode(), run.err());
    assertTrue(run.out().startsWith("ok    configuration"), run.out());
  }

  @Test
  void aDataFolderThatOtherUsersCanReadIsAWarning() throws IOException {
    Path data = Files.createDirectory(folder.resolve("store"));
    String[] arguments = {"--config", file, "--set", "data-folder=" + data};
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
    CommandRun open = check(registered(), arguments);
    assertEquals(ExitCode.OK, open.exitCode());
    assertTrue(open.err().contains("is open to other users (rwxr-xr-x)"), open.err());

    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
    assertFalse(check(registered(), arguments).err().contains("data-folder"));
  }

  @Test
  void configurationErrorsAreAllPrintedAndHaveTheirOwnExitCode() {
    CommandRun run =
        check(registered(), "--config", file, "--set", "net.port=0", "--set", "api.prot=1");
    assertEquals(ExitCode.CONFIG, run.exitCode());
    assertTrue(run.err().contains("2 errors"), run.err());
    assertTrue(run.err().contains("net.port (--set) = \"0\""), run.err());
    assertTrue(run.err().contains("-> write a number from 1 to 65535"), run.err());
    assertTrue(run.err().contains("did you mean api.port?"), run.err());
  }

  @Test
  void jsonOutputListsErrorsAndChecks() {
    CommandRun wrong = check(registered(), "--config", file, "--json", "--set", "net.port=ä");
    assertEquals(ExitCode.CONFIG, wrong.exitCode());
    JsonObject error = new JsonObject(wrong.out()).getJsonArray("errors").getJsonObject(0);
    assertEquals("net.port (--set)", error.getString("key"));
    assertEquals("\"ä\"", error.getString("value"));
    assertTrue(wrong.out().chars().allMatch(c -> c <= '~'), wrong.out());

    CommandRun live =
        check(
            registered(),
            "--config",
            file,
            "--json",
            "--live",
            "--set",
            "chain.rpc-urls=http://" + closedEndpoint);
    assertEquals(ExitCode.FAILED, live.exitCode());
    JsonObject row = new JsonObject(live.out()).getJsonArray("checks").getJsonObject(0);
    assertEquals("rpc http://" + closedEndpoint, row.getString("name"));
    assertEquals("failure", row.getString("result"));
  }

  @Test
  void twoNodesInOneFolderAreBothQueried() throws IOException {
    String text = Files.readString(Path.of(file));
    String first = write("first.toml", text).toString();
    String second = write("second.toml", text).toString();
    CommandRun run =
        CommandRun.of(new DoctorCommand(), "--config", first, "--config", second, "--json");
    assertEquals(2, new JsonObject(run.out()).getJsonArray("nodes").size(), run.out());
  }

  private String chainFile(long id, String inbox) throws IOException {
    BridgeAddress outbox = BridgeAddress.fromHex("0x0000000000000000000000000000000000000a01");
    ChainFile chain =
        new ChainFile(
            new RsmId(id),
            URI.create("http://127.0.0.1:8545"),
            outbox,
            BridgeAddress.fromHex(inbox),
            outbox,
            outbox,
            1,
            List.of());
    return write("chain-" + id + inbox.substring(38) + ".toml", chain.toToml()).toString();
  }

  /**
   * A node that advertised another bridge's contracts would make users send messages that no node
   * relays.
   */
  @Test
  void chainFilesMustBelongToThisBridge() throws IOException {
    String own = chainFile(31337, "0x0000000000000000000000000000000000000a02");
    String other = chainFile(31338, "0x0000000000000000000000000000000000000b02");
    assertEquals(ExitCode.OK, chainFiles(own, other).exitCode(), chainFiles(own, other).err());
    String wrong = chainFile(31338, "0x0000000000000000000000000000000000000b03");
    String broken = write("broken.toml", "id = 1").toString();
    CommandRun run = chainFiles(own, wrong, broken);
    assertEquals(ExitCode.CONFIG, run.exitCode());
    assertTrue(run.err().contains("2 errors"), run.err());
    assertTrue(run.err().contains("api.chain-files = " + wrong), run.err());
    assertTrue(run.err().contains("0b03, but remote.inbox in this configuration is 0x"), run.err());
    assertTrue(run.err().contains("outbox = (nothing)"), run.err());
    assertTrue(chainFiles(other).err().contains("list the file of chain 31337 and"));
    assertTrue(
        chainFiles(own, "gone.toml")
            .err()
            .contains("item 2 is missing or unreadable: list chain files that this user may read"));
    assertTrue(chainFiles(own, file).err().contains("is a node's configuration, not a chain file"));
  }

  private CommandRun chainFiles(String... files) {
    return check(
        registered(), "--config", file, "--set", "api.chain-files=" + String.join(",", files));
  }

  @Test
  void wrongArgumentsHaveTheirOwnExitCode() {
    assertEquals(ExitCode.USAGE, check(registered(), "--confg", file).exitCode());
    CommandRun node = CommandRun.of(node(config -> () -> {}, Thread::start), "--config");
    assertEquals(ExitCode.USAGE, node.exitCode());
  }

  @Test
  void theConfigurationDefaultsToTheWorkingFolder() {
    CommandRun run = check(registered());
    assertEquals(ExitCode.CONFIG, run.exitCode());
    assertTrue(run.err().contains("node.toml"), run.err());
    assertTrue(run.err().contains("mallard init"), run.err());
  }

  @Test
  void helpListsExitCodesAndHowToStart() {
    CommandRun run = CommandRun.of(node(config -> () -> {}, Thread::start), "--help");
    assertEquals(ExitCode.OK, run.exitCode());
    assertTrue(run.out().contains("78"), run.out());
    assertTrue(run.out().contains("--example-config"), run.out());
  }

  @Test
  void aLiveCheckReportsEachHealthyComponent() throws Exception {
    try (FakeRpc rpc = new FakeRpc(31337, Instant.now().getEpochSecond())) {
      CommandRun run = live(registered(), rpc);
      assertTrue(
          run.out().contains("ok    rpc " + rpc.url() + ": reachable, chain 31337"), run.out());
      assertTrue(run.out().contains("finalized block 16"), run.out());
      assertTrue(run.out().contains("contract inbox at"), run.out());
      assertTrue(run.out().contains("this node is validator 0 with 100 % of the stake"), run.out());
      assertFalse(run.out().contains("hunter2"), run.out());
    }
  }

  @Test
  void aFailedLiveCheckGivesARemedyForEachFailure() throws Exception {
    try (FakeRpc rpc = new FakeRpc(5, 1_000)) {
      rpc.stub("eth_getCode", "0x");
      BridgeAddress other = BridgeAddress.fromHex("0x" + "0b".repeat(20));
      CommandRun run = live(new FakeNodeDependencies(other), rpc);
      assertEquals(ExitCode.FAILED, run.exitCode());
      assertTrue(run.out().contains("serves chain 5, not 31337"), run.out());
      assertTrue(run.out().contains("s old, more than chain.head-age-seconds-max"), run.out());
      assertTrue(run.out().contains("no contract at"), run.out());
      assertTrue(run.out().contains("is not in the StakeRegistry's validator set"), run.out());
      assertTrue(run.out().contains("FAIL  contracts: no Inbox here"), run.out());
      assertTrue(run.out().contains("FAIL  a node of chain 31338: " + closedEndpoint), run.out());
      assertTrue(run.out().contains("WARN  connection to chain 31338: could not"), run.out());
      long failures = run.out().lines().filter(line -> line.matches("(FAIL|WARN) .*")).count();
      long remedies = run.out().lines().filter(line -> line.startsWith("      -> ")).count();
      assertEquals(failures, remedies, run.out());
    }
  }

  @Test
  void anUnreachableRpcFailsTheLiveCheck() throws Exception {
    CommandRun run =
        check(
            registered(),
            "--config",
            file,
            "--live",
            "--set",
            "chain.rpc-urls=http://" + closedEndpoint);
    assertEquals(ExitCode.FAILED, run.exitCode());
    assertTrue(
        run.out().contains("FAIL  rpc http://" + closedEndpoint + ": does not respond"), run.out());
  }

  @Test
  void aLiveCheckShowsWhatTheRunningNodeReports() throws IOException {
    String failing =
        """
        {"health": [{"component": "store", "ok": true},
                    {"component": "peers", "ok": false, "detail": "none", "remedy": "wait"}]}
        """;
    assertTrue(
        liveCheckWithNodeResponse(200, failing)
            .contains("FAIL  node, peers: none\n      -> wait\n"));
    assertTrue(
        liveCheckWithNodeResponse(200, "{\"health\": []}")
            .contains("ok    node: is running and healthy"));
  }

  @Test
  void aRejectedStatusRequestDoesNotCountAsAHealthyNode() throws IOException {
    assertTrue(
        liveCheckWithNodeResponse(401, "{\"status\": 401}")
            .contains("node: is not running here, or"));
  }

  /**
   * Returns the output of {@code mallard check --live} while the node's REST port serves the given
   * response.
   */
  private String liveCheckWithNodeResponse(int status, String body) throws IOException {
    StubHttpServer node =
        StubHttpServer.start(
            "/v1/status",
            exchange -> {
              byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
              exchange.sendResponseHeaders(status, bytes.length);
              exchange.getResponseBody().write(bytes);
              exchange.close();
            });
    try {
      String port = "--set=api.port=" + node.port();
      return check(
              registered(),
              "--config",
              file,
              "--live",
              port,
              "--set=chain.rpc-urls=http://" + closedEndpoint)
          .out();
    } finally {
      node.close();
    }
  }

  private CommandRun live(NodeDependencies dependencies, FakeRpc rpc) {
    return check(dependencies, "--config", file, "--live", "--set", "chain.rpc-urls=" + rpc.url());
  }

  private static NodeCommand node(NodeStarter starter, ExitHook exitHook) {
    return new NodeCommand(starter, exitHook);
  }

  @Test
  void theExampleConfigurationIsPrinted() {
    CommandRun run = CommandRun.of(node(config -> () -> {}, Thread::start), "--example-config");
    assertEquals(ExitCode.OK, run.exitCode(), run.err());
    assertEquals(ConfigFile.example(), run.out());
  }

  @Test
  void aNodeRunsUntilShutdownAndIsClosedGracefully() throws Exception {
    CompletableFuture<Thread> hook = new CompletableFuture<>();
    CountDownLatch closed = new CountDownLatch(1);
    CompletableFuture<CommandRun> run =
        CompletableFuture.supplyAsync(() ->
            CommandRun.of(
                node(config -> closed::countDown, hook::complete),
                "--config",
                file,
                "--set",
                "net.port=7009"));
    Thread stop = hook.get(20, TimeUnit.SECONDS);
    assertFalse(run.isDone(), "it runs");
    stop.start();
    assertEquals(ExitCode.OK, run.get(20, TimeUnit.SECONDS).exitCode());
    assertEquals(0, closed.getCount());
  }

  @Test
  void aNodeThatCannotStartPrintsTheCause() {
    NodeStarter broken =
        config -> {
          throw new IOException("the store is locked by another node: stop it first");
        };
    CommandRun run = CommandRun.of(node(broken, Thread::start), "--config", file);
    assertEquals(ExitCode.FAILED, run.exitCode());
    assertTrue(run.err().contains("locked by another node"), run.err());
  }

  @Test
  void aNodeWithConfigurationErrorsIsNotStarted() {
    NodeStarter never =
        config -> {
          throw new IllegalStateException("started");
        };
    CommandRun run =
        CommandRun.of(node(never, Thread::start), "--config", file, "--set", "net.port=x");
    assertEquals(ExitCode.CONFIG, run.exitCode(), run.err());
  }
}
