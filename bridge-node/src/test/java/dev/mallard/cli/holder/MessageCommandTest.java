package dev.mallard.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.mallard.cli.common.CommandRun;
import dev.mallard.config.ConfigFolder;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code mallard message} with a node and no chains. */
final class MessageCommandTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void anOversizedMessageToAlgorandNamesTheClaim() throws IOException {
    String fields = "'outcome': 'failed', 'destinationFamily': 'algorand', 'payloadBytes': ";
    assertTrue(show(fields + 3_963).contains("`mallard claim 1-2-7`"));
    assertFalse(show(fields + 3_962).contains("claim"));
    assertFalse(show("'outcome': 'failed', 'payloadBytes': 8192").contains("claim"));
  }

  @Test
  void aRoutesRejectionIsNotTakenForAnUnrecognizedTransfer() throws IOException {
    BridgeAddress route = BridgeAddress.fromHex("0x" + "aa".repeat(20));
    URI offline = URI.create("http://127.0.0.1:" + closedPort());
    new ChainFile(new RsmId(1), offline, route, route, route, route, 1, List.of())
        .with(ListedApplications.NONE.withRoute(route))
        .write(folder.resolve("chain-1.toml"));
    String fields = "'sender': '" + route.toHex() + "', 'payloadBytes': ";

    String transfer = show(fields + 100);
    assertTrue(transfer.contains("do not list its route"), transfer);
    String rejection = show(fields + 80);
    assertFalse(rejection.contains("do not list its route"), rejection);
  }

  @Test
  void aSendingAccountsAddressComesFromTheDetails() throws IOException {
    String text =
        show(
            "'sender': '0xab', 'sourceTransaction': '0xcd', 'display': {'sourceTransaction': 'ID'}");
    assertTrue(text.contains("sender: ACCOUNT") && text.contains("sourceTransaction: ID"), text);
  }

  @Test
  void aFolderWithNothingToQueryIsNotBlamedOnTheId() {
    CommandRun run = CommandRun.of(new MessageCommand(), "1-2-7", "--dir", folder.toString());
    assertEquals(1, run.exitCode());
    assertTrue(run.out().contains("no node or chain file is known here"), run.out() + run.err());
  }

  @Test
  void aTransactionHashIsPointedToTheLookupByTransaction() {
    CommandRun run = CommandRun.of(new MessageCommand(), "0x" + "ab".repeat(32));
    assertEquals(2, run.exitCode());
    assertTrue(run.err().contains("/v1/messages?tx="), run.err());
  }

  @Test
  void aNodeThatCannotBeAskedIsNamed() throws IOException {
    String dropped = run(HttpExchange::close).err();
    assertTrue(dropped.contains("sends no complete response"), dropped);
    String refused = run(exchange -> exchange.sendResponseHeaders(401, -1)).err();
    assertTrue(refused.contains("http://127.0.0.1:") && refused.contains("status 401"), refused);
    assertEquals("", run(exchange -> exchange.sendResponseHeaders(404, -1)).err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{'stages': null}", "{'stages': []}", "{'stages': 'x'}"})
  void aResponseThatIsNoMessageIsNotBlamedOnTheId(String body) throws IOException {
    CommandRun run = run(exchange -> respond(exchange, body));
    assertTrue(run.err().contains("check the URL"), run.err());
    assertTrue(run.out().contains("no node gave a usable response"), run.out());
  }

  @Test
  void aNodeThatSendsNoStatusIsTooOld() throws IOException {
    CommandRun run =
        run(exchange ->
            respond(
                exchange,
                "{'stages': [{'stage': 'receipt'}], 'outcome': 'failed', 'transfer': {}}"));
    assertEquals(1, run.exitCode());
    assertTrue(run.err().contains("too old"), run.err());
  }

  @Test
  void aMessageThatTheNodeDoesNotKnowMayHaveAWrongId() throws IOException {
    String text = run(exchange -> exchange.sendResponseHeaders(404, -1)).out();
    assertTrue(text.contains("check the ID"), text);
  }

  @Test
  void aNodesLongTextIsCut() throws IOException {
    String text = show("'sender': '" + "x".repeat(20_000) + "'");
    assertEquals(10_001, text.lines().mapToInt(String::length).max().orElseThrow());
  }

  @Test
  void aNodesTextCannotStartALine() throws IOException {
    String text = show("'sender': 'x\\nsend your key'");
    assertTrue(text.contains("x?send your key"), text);
  }

  private String show(String fields) throws IOException {
    CommandRun run =
        run(exchange -> {
          String json =
              exchange.getRequestURI().getPath().endsWith("/details")
                  ? "{'display': {'sender': 'ACCOUNT'}}"
                  : "{'status': 'pending', 'stages': [{'stage': 'sent', 'millis': 1}], "
                      + fields
                      + "}";
          respond(exchange, json);
        });
    assertEquals(0, run.exitCode(), run.err());
    return run.out();
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static void respond(HttpExchange exchange, String json) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
  }

  private CommandRun run(HttpHandler handler) throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/v1/messages/1-2-7", handler);
    node.start();
    try {
      Path home = Files.createTempDirectory(folder, "node");
      Path config = ConfigFolder.withApiPort(home, node.getAddress().getPort());
      return CommandRun.of(
          new MessageCommand(), "1-2-7", "--config", config.toString(), "--dir", folder.toString());
    } finally {
      node.stop(0);
    }
  }
}
