package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the configuration keys of a node on an Algorand chain. */
final class AlgorandConfigTest {
  private static final String TOKEN = "hunter2";

  private ConfigFolder example;

  @BeforeEach
  void configure(@TempDir Path folder) throws IOException {
    example = new ConfigFolder(folder).with("# family", "family = \"algorand\"");
    for (String key : List.of("rpc-urls", "outbox", "inbox", "registry")) {
      example.with(key, "");
    }
    example
        .with("# algod-urls", "algod-urls = [\"http://127.0.0.1:8080\"]")
        .with("# algod-token-file", "algod-token-file = \"algod.token\"")
        .with("# genesis-hash", "genesis-hash = \"" + "A".repeat(43) + "=\"")
        .with("# outbox-app", "outbox-app = 1001")
        .with("# inbox-app", "inbox-app = 0x3eb")
        .with("# registry-app", "registry-app = 1002");
    example.write("algod.token", TOKEN + "\n");
  }

  @Test
  void certificatesAreBoundToTheInboxApplication() throws IOException {
    NodeConfig config = ConfigFolder.validConfig(example.read());
    assertEquals(BridgeAddress.fromHex("0x" + "0".repeat(37) + "3eb"), config.chain().inbox());
    assertTrue(config.chain().familyConfig().hasCheckpoints());
    assertFalse(config.toString().contains(TOKEN));
  }

  @Test
  void allErrorsAreReportedWithoutTheToken() throws IOException {
    example.write("algod.token", TOKEN + " " + TOKEN);
    List<String> errors =
        ConfigFolder.errors(
            example.read(Map.of(), Map.of("chain.genesis-hash", "AAAA", "chain.outbox-app", "0")));
    assertEquals(
        List.of("chain.algod-token-file", "chain.genesis-hash", "chain.outbox-app"),
        errors.stream().map(error -> error.substring(0, error.indexOf(' '))).sorted().toList());
    assertFalse(errors.toString().contains(TOKEN), errors::toString);
  }

  @Test
  void aTokenInPlaceOfItsFileIsNotShown() throws IOException {
    List<String> errors =
        ConfigFolder.errors(example.read(Map.of(), Map.of("chain.algod-token-file", TOKEN)));
    assertEquals(1, errors.size(), errors::toString);
    assertFalse(errors.toString().contains(TOKEN), errors::toString);
  }

  private ConfigResult withQuorum(String second, String quorum) throws IOException {
    return example.read(
        Map.of(),
        Map.of("chain.algod-urls", "http://one.test," + second, "chain.rpc-quorum", quorum));
  }

  @Test
  void commandsSendTheTokenOnlyToTheFirstAlgod() throws IOException {
    NodeConfig config = ConfigFolder.validConfig(withQuorum("http://two.test", "1"));
    assertEquals(
        List.of("http://token:" + TOKEN + "@one.test", "http://two.test"),
        AlgorandChainFile.of(config.chain()).stream().map(file -> file.rpc().toString()).toList());
  }

  @Test
  void theQuorumReachesTheConnector() throws IOException {
    NodeConfig config = ConfigFolder.validConfig(withQuorum("http://two.test", "2"));
    NodeContext node =
        new NodeContext(
            new RsmId(4160),
            BridgeAddress.ZERO,
            _ -> Bytes.EMPTY,
            Path.of("unused"),
            Optional.empty(),
            Duration.ofSeconds(1),
            Duration.ofMinutes(1),
            0,
            /* isSigned= */ true);
    try (var connector = config.chain().familyConfig().open(node)) {
      assertEquals(2, connector.endpointQuorum());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "http://two.test, 3, the number of chain.algod-urls",
    "http://two.test, 0, chain.rpc-quorum",
    "http://token:secret@ONE.test:80/, 2, chain.algod-urls lists an endpoint twice"
  })
  void aQuorumThatCannotProtectIsRefused(String second, String quorum, String remedy)
      throws IOException {
    String errors = ConfigFolder.errors(withQuorum(second, quorum)).toString();
    assertTrue(errors.contains(remedy), errors);
  }

  private ConfigResult withRemote(String lines) throws IOException {
    return example.with("inbox = ", lines).read();
  }

  @ParameterizedTest
  @CsvSource({"algorand, true", "evm, false"})
  void anInboxApplicationWithTheChainsIdIsNoLedger(String family, boolean hasContracts) {
    NodeConfig.Remote remote =
        new NodeConfig.Remote(
            new RsmId(1003),
            ShortAddresses.ofApplication(1003),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            family);
    assertEquals(hasContracts, remote.hasContracts());
  }

  @Test
  void aRemoteNamesItsApplicationsByTextOrNumber() throws IOException {
    String lines =
        "family = 'algorand'\ninbox = '1003'\nregistry = 1002\nrpc-urls = ['http://127.0.0.1:1']";
    NodeConfig.Remote remote = ConfigFolder.validConfig(withRemote(lines)).remotes().getFirst();

    assertEquals("algorand", remote.family());
    assertEquals(ShortAddresses.ofApplication(1003), remote.inbox());
    assertEquals(
        Optional.of(
            new NodeConfig.RemoteRegistry(
                ShortAddresses.ofApplication(1002),
                List.of(URI.create("http://127.0.0.1:1")),
                "algorand")),
        remote.registry());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "algorand | 0 | an application id",
        "algorand | -1 | an application id",
        "algorand | 9223372036854775808 | an application id",
        "algorand | 0x0000000000000000000000000000000000000b02 | an application id",
        "algorand | none | needs no family",
        "algorant | 1003 | algorand",
        "evm | 1003 | 40 hex digits"
      })
  void aWrongRemoteGetsOneError(String family, String inbox, String remedy) throws IOException {
    List<String> errors =
        ConfigFolder.errors(withRemote("family = '" + family + "'\ninbox = '" + inbox + "'"));

    assertEquals(1, errors.size(), errors::toString);
    assertTrue(errors.getFirst().contains(remedy), errors::toString);
  }
}
