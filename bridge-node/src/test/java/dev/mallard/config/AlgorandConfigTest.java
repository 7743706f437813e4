package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the keys of the chain family "algorand". */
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
}
