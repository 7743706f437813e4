package dev.mallard.testnet.commands;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.TextFile;
import dev.mallard.cli.common.ChainArguments;
import dev.mallard.cli.common.Terminal;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.app.MallardTestnet;
import dev.mallard.testnet.harness.Cli;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.mirror.CertificateAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Tests chain files by URL and chains by name. One stub is the web server and every chain's RPC.
 */
final class ChainArgumentsTest {
  private final Map<String, byte[]> pages = new ConcurrentHashMap<>();
  private final Map<String, String> redirects = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private StubHttpServer server;
  private Path folder;

  @BeforeEach
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    server =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                String path = exchange.getRequestURI().getPath();
                requests.add(path);
                byte[] page = pages.get(path);
                if (page != null) {
                  exchange.sendResponseHeaders(200, page.length);
                  exchange.getResponseBody().write(page);
                } else if (redirects.containsKey(path)) {
                  exchange.getResponseHeaders().add("location", redirects.get(path));
                  exchange.sendResponseHeaders(302, -1);
                } else {
                  exchange.sendResponseHeaders(404, -1);
                }
              }
            });
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aDownloadIsStoredExactlyAndLaterCommandsNeedNoServer() throws IOException {
    String url = publish("/node.toml", chain(1, "Alpha"));
    Path stored = folder.resolve("chain-1.toml");
    for (int run = 0; run < 2; run++) {
      assertEquals(
          List.of(stored), resolve("pause --chain " + url).findOption("--chain").getValue());
    }
    assertEquals(List.of("/node.toml"), requests);
    assertEquals(List.of(stored), stored());
    assertEquals(fragment(url) + "\n", mallard("fingerprint", stored).succeeds().text());
    assertEquals(1L, resolve("pause --at ALPHA").findOption("--at").<Long>getValue());
    mallard("fingerprint", url).prints("not a URL");
  }

  @Test
  void theAdministratorsUrlSelectsTheOriginal() throws IOException {
    Path original = Files.writeString(folder.resolve("a.toml"), chain(1, "Alpha"));
    String url = publish("/a", chain(1, "Alpha"));
    assertEquals(
        List.of(original), resolve("pause --chain " + url).findOption("--chain").getValue());
    assertEquals(List.of(), requests);
  }

  @Test
  void aSubstitutedFileIsRefusedBeforeAnyRpc() throws IOException {
    String url = publish("/a", chain(1, "Alpha"));
    String substitute = publish("/a", chain(1, "Other"));
    refused(url).prints("does not match the fingerprint").omits(fragment(substitute));
    assertEquals(List.of("/a"), requests);
    assertEquals(List.of(), stored());
  }

  @Test
  void aMissingFingerprintIsAskedForOrRefused() throws IOException {
    Optional<String> pasted = Optional.of(" " + fragment(publish("/a", chain(1, "Alpha"))));
    String line = "pause --chain " + server.url() + "/a";
    assertContains(usageError(line), "append #sha256=HEX");
    assertThrows(ParameterException.class, () -> resolve(line + " --yes", pasted));
    assertThrows(ParameterException.class, () -> resolve(line, Optional.of("y")));
    assertEquals(List.of(), requests);
    assertThrows(IOException.class, () -> resolve(line, Optional.of("0".repeat(64))));
    resolve(line, pasted);
    assertEquals(List.of(folder.resolve("chain-1.toml")), stored());
  }

  @Test
  void anotherFileForTheSameChainChangesNothing() throws IOException {
    String url = publish("/a", chain(1, "Other"));
    for (String name : List.of("chain-1.toml", "mine.toml", "chain-1.rpc")) {
      Path present = Files.writeString(folder.resolve(name), chain(1, "Alpha"));
      refused(url).prints(present.toString(), "repeat the command");
      assertEquals(List.of(present), stored());
      assertEquals(chain(1, "Alpha"), Files.readString(present));
      Files.delete(present);
    }
  }

  @Test
  void aCopyServesItsUrlWhileItsOwnerOnlyAddsListings() throws IOException {
    String route = "0x" + "ab".repeat(20);
    String url = publish("/a", chain(1, "Alpha") + "routes = [\"" + route + "\"]\n");
    resolve("pause --chain " + url);
    Path copy = folder.resolve("chain-1.toml");
    ListedApplications published = ChainFile.read(copy).applications();
    new ListingFile(copy).write(published.withGasPool(BridgeAddress.fromHex(route)));
    assertEquals(List.of(copy), resolve("pause --chain " + url).findOption("--chain").getValue());
    refused(publish("/b", chain(1, "Beta"))).prints("differs from");
    new ListingFile(copy).write(ListedApplications.NONE);
    refused(url).prints("differs from");
  }

  @Test
  void aCopyDoesNotServeALaterFileThatWithdrawsAListing() throws IOException {
    String listing = "routes = [\"0x" + "ab".repeat(20) + "\"]\n";
    resolve("pause --chain " + publish("/a", chain(1, "Alpha") + listing));
    String later = "pause --chain " + publish("/b", chain(1, "Alpha"));
    assertContains(
        String.valueOf(assertThrows(IOException.class, () -> resolve(later)).getMessage()),
        "differs from");

    Path copy = folder.resolve("chain-1.toml");
    Files.delete(copy);
    resolve(later);
    BridgeAddress own = BridgeAddress.fromHex("0x" + "cd".repeat(20));
    new ListingFile(copy).write(ListedApplications.NONE.withRoute(own));
    assertEquals(List.of(copy), resolve(later).findOption("--chain").getValue());
  }

  @Test
  void aSuccessorIsStoredApart() throws IOException {
    String old = publish("/a", chain(1, "Alpha"));
    String next = publish("/b", chain(1, "Next"));
    assertEquals(
        List.of(folder.resolve("successor/chain-1.toml")),
        resolve("migrate --chain " + old + " --successor " + next)
            .findOption("--successor")
            .getValue());
  }

  @Test
  void unusableResponsesLeaveNoFile() throws IOException {
    String url = publish("/a", chain(1, "Alpha") + "rpc-token-file = \"token\"\n");
    refused(url).prints(server.url() + "/a: ", "rpc-token-file");
    refused(url.replace("/a#", "/absent#")).prints("HTTP status 404");
    refused(publish("/a", "#".repeat(TextFile.BYTES_MAX + 1))).prints("longer than");
    redirects.put("/loop", "/loop");
    refused(url.replace("/a#", "/loop#")).prints("more than 3 redirects");
    assertEquals(List.of(), stored());
  }

  @Test
  void httpsUsesThePrivateCaAndCannotBeDowngraded(@TempDir Path keys) throws Exception {
    CertificateAuthority ca = new CertificateAuthority(keys);
    String pin = "#" + fragment(publish("/a", chain(1, "Alpha")));
    redirects.putAll(Map.of("/plain", server.url() + "/a", "/moved", "/a"));
    try (TlsProxy proxy = new TlsProxy(ca, "localhost", URI.create(server.url()))) {
      String base = "https://" + proxy.authority("127.0.0.1");
      refused(base + "/a" + pin).prints("--rpc-ca-file");
      String trust = pin + " --rpc-ca-file=" + ca.file();
      refused(base + "/plain" + trust).prints("from HTTPS to plain HTTP");
      mallard(words("pause --chain " + base + "/moved" + trust))
          .prints("is stored as", "without --chain");
    }
  }

  @Test
  void aLedgerFileMayBeAUrl(@TempDir Path other) throws IOException {
    String ledger = other.resolve("ledger").toUri().toString();
    String endpoint = "127.0.0.1:" + server.port();
    mallard("ledger members", ledger, "--id=9", "--member=0x" + "11".repeat(20) + "@" + endpoint)
        .succeeds();
    String url = publish("/l", mallard("ledger describe", ledger).succeeds().text());
    String init = "ledger init " + ledger + " --id 1 --endpoint " + endpoint;
    mallard(words(init + " --rpc-ca-file=none.pem --remote " + url))
        .prints("none.pem does not exist");
    assertEquals(
        List.of(folder.resolve("chain-9.toml").toString(), "2@" + endpoint),
        resolve(init + " --remote " + url + " --remote 2@" + endpoint)
            .findOption("--remote")
            .getValue());
  }

  @Test
  void namesSelectChains() throws IOException {
    String both = publish("/a", chain(1, "Alpha")) + " " + publish("/b", chain(2, "Beta"));
    assertEquals(2L, resolve("price --from beta " + both).findOption("--from").<Long>getValue());
    assertEquals(
        List.of(2L, 7L),
        resolve("token add native --to Beta --to 7").findOption("--to").getValue());
    assertEquals(2L, resolve("council show --at Beta").findOption("--at").<Long>getValue());
    assertEquals(
        2L, resolve("testnet halt Beta").positionalParameters().getFirst().<Long>getValue());
    assertContains(
        usageError("pause --at Gamma"), "--at 'Gamma'", "Alpha (chain 1), Beta (chain 2)");

    Files.writeString(folder.resolve("c.toml"), chain(3, "ALPHA"));
    assertContains(usageError("pause --at Alpha"), "several chains", "ALPHA (chain 3)");
    Files.writeString(folder.resolve("c.toml"), chain(3, "1"));
    assertEquals(1L, resolve("pause --at 1").findOption("--at").<Long>getValue());
  }

  @Test
  void aNameCannotImitateAnotherChainsId() throws IOException {
    Files.writeString(folder.resolve("a.toml"), chain(1, "Alpha"));
    Files.writeString(folder.resolve("b.toml"), chain(2, "Chain 1"));
    mallard("pause", "--at=chain 1", "--dir=" + folder).prints("several chains");
  }

  @Test
  void aCommandThatRewritesItsFileTakesNoUrl() {
    String url = server.url() + "/a#" + "0".repeat(64);
    mallard("gateway deploy", url).prints("give the path of the original");
    assertEquals(List.of(), requests);
  }

  private String chain(long id, String name) {
    return String.format(
        Locale.ROOT,
        """
        id = %d
        name = "%s"
        rpc = "%s"
        outbox = "%4$s"
        inbox = "%4$s"
        registry = "%4$s"
        bridge = "%4$s"
        deployment-block = 1
        """,
        id,
        name,
        server.url(),
        "0x" + "11".repeat(20));
  }

  private String publish(String path, String text) {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    pages.put(path, content);
    return server.url() + path + "#" + Fingerprint.of(content);
  }

  private static String fragment(String url) {
    return URI.create(url).getFragment();
  }

  private List<Path> stored() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  private String[] words(String line) {
    return Cli.words(line, "--dir=" + folder);
  }

  private Result refused(String source) {
    return mallard(words("pause --chain " + source)).fails();
  }

  private String usageError(String line) {
    return String.valueOf(assertThrows(ParameterException.class, () -> resolve(line)).getMessage());
  }

  private CommandSpec resolve(String line) throws IOException {
    return resolve(line, Optional.empty());
  }

  /** Parses a command and resolves its arguments, without running it. */
  private CommandSpec resolve(String line, Optional<String> answer) throws IOException {
    String[] words = words(line);
    CommandLine command =
        MallardTestnet.commandLineFor(words).parseArgs(words).asCommandLineList().getLast();
    new ChainArguments(command, new Answering(answer)).resolve();
    return command.getCommandSpec();
  }

  private record Answering(Optional<String> answer) implements Terminal {
    @Override
    public Optional<String> ask(String prompt) {
      return answer;
    }

    @Override
    public Optional<String> askSecret(String prompt) {
      return Optional.empty();
    }
  }
}
