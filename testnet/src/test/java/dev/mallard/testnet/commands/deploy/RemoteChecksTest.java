package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.ValidatorNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests how {@code check --live} opens a remote chain that has no chain file. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RemoteChecksTest {
  @AutoClose private SetupChain local;
  @AutoClose private SetupChain remote;
  private Path config;
  private String text;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    local = new SetupChain(temp, 31433, 0);
    remote = new SetupChain(temp, 31434, 1);
    local.deploy(2);
    remote.deploy(2);
    config = ValidatorNode.init(temp.resolve("node"), local.path, remote.path).config();
    text = Files.readString(config).replaceAll("(?m)^chain-files.*$", "");
  }

  @Test
  void anEndpointOfAnotherChainIsPassedOver() throws IOException {
    assertEquals(List.of("deployment ok"), check(local.rpcUrl(), remote.rpcUrl()));
  }

  @Test
  void aWrongChainIsReportedIfNoEndpointWorks() throws IOException {
    assertEquals(List.of("rpc-chain-id failure"), check(local.rpcUrl()));
    try (StubHttpServer broken = StubHttpServer.responding(_ -> "{}")) {
      assertEquals(
          List.of("rpc-chain-id failure"), check(local.rpcUrl(), URI.create(broken.url())));
    }
  }

  @Test
  void contractsThatAreTooNewFail() throws IOException {
    String outbox = remote.file().outbox().toHex();
    String code = remote.client.code(outbox);
    // This code has the selector of VERSION(), and returns (9, 3) to every call.
    remote.rpc.order("anvil_setCode", outbox, "0x63ffa1ad74" + "60095f52600360205260405ff3");
    try {
      assertEquals(List.of("contracts-version failure"), check(remote.rpcUrl()));
    } finally {
      remote.rpc.order("anvil_setCode", outbox, code);
    }
  }

  @Test
  void aPriceFeedThatTheNodeCouldNotUseIsAWarning() throws IOException {
    String feed = "0x0000000000000000000000000000000000000f02";
    Files.writeString(
        config, text.replace("[[remote]]\n", "[[remote]]\nprice-feed = \"" + feed + "\"\n"));
    String name = "price feed of chain 31434";
    long now = local.client.blocks().latest().timestampSeconds();
    // This bytecode imitates a price feed. Its one return value serves for both calls, and holds 8
    // decimals and the given price and time.
    String code = "0x600860005263%08x60205263%08x60605260a06000f3";

    assertEquals(List.of("price-feed warning"), rows(name));
    local.rpc.order("anvil_setCode", feed, String.format(Locale.ROOT, code, 2, now));
    assertEquals(List.of("price-feed ok"), rows(name));
    local.rpc.order("anvil_setCode", feed, String.format(Locale.ROOT, code, 0, now));
    assertEquals(List.of("price-feed warning"), rows(name));
    local.rpc.order("anvil_setCode", feed, String.format(Locale.ROOT, code, 2, now - 100_000));
    assertEquals(List.of("price-feed warning"), rows(name));
  }

  /** Returns the code and result of each row about the remote contracts, except warnings. */
  private List<String> check(URI... endpoints) throws IOException {
    String urls = Stream.of(endpoints).map(URI::toString).collect(Collectors.joining("\", \""));
    Files.writeString(config, text.replace(remote.rpcUrl().toString(), urls));
    return rows("contracts of chain 31434").stream()
        .filter(row -> !row.endsWith("warning"))
        .toList();
  }

  private List<String> rows(String name) {
    String output = mallard("check --live --json", "--config=" + config).text();
    return JsonMapper.shared()
        .readTree(output.substring(output.indexOf('{')))
        .path("checks")
        .valueStream()
        .filter(row -> row.path("name").asString().equals(name))
        .map(row -> row.path("code").asString() + " " + row.path("result").asString())
        .toList();
  }
}
