package dev.mallard.testnet.harness.toolchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the pinned version and the prerequisites of Hyperlane's programs, without installing them.
 */
final class HyperlaneProgramsTest {
  private final Path sources = Checkout.find(HyperlanePrograms.SOURCES).orElseThrow();

  @Test
  void theReportedVersionIsPinnedByHashAndNamesNoRegistry() throws IOException {
    String lock = Files.readString(sources.resolve("package-lock.json"));
    JsonNode cli = JsonMapper.shared().readTree(lock).findPath("node_modules/@hyperlane-xyz/cli");
    assertEquals(HyperlanePrograms.VERSION, cli.path("version").asString());
    assertTrue(cli.has("integrity"));
    assertFalse(lock.contains("://"));
  }

  @Test
  void anOldOrMissingNodeIsRefused() throws IOException {
    HyperlanePrograms.requireNode("v26.0.0");
    HyperlanePrograms.requireNode("v100.1.0");
    for (String output : List.of("v25.9.0", "v8.1.0", "Cannot run program", "")) {
      assertThrows(IOException.class, () -> HyperlanePrograms.requireNode(output), output);
    }
  }

  @Test
  void aConfinedProcessReachesOnlyTheNamedServer() throws IOException {
    String script =
        """
        import { once } from 'node:events';
        import { createServer, get } from 'node:http';
        const { confineTo } = await import(process.argv[1]);
        const urls = [];
        while (urls.length < 2) {
          const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
          await once(server, 'listening');
          urls.push(`http://127.0.0.1:${server.address().port}`);
        }
        confineTo([urls[0]]);
        const outcomes = [];
        for (const request of [fetch, async (url) => once(get(url), 'response')]) {
          for (const url of urls) outcomes.push(await request(url).then(() => 'ok', () => 'refused'));
        }
        process.stdout.write(outcomes.join(), () => process.exit(0));
        """;
    String module = sources.resolve("confine.mjs").toUri().toString();
    assertEquals(
        "ok,refused,ok,refused",
        CommandResult.run(List.of("node", "--input-type=module", "-e", script, module)).orThrow());
  }
}
