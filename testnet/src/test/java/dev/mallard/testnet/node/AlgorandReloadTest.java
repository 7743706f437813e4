package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.node.MallardNode;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import dev.mallard.testnet.harness.server.AlgodForwarding;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a running node changes to another URL of a real algod. */
@Tag("clients")
final class AlgorandReloadTest {
  @Test
  void bothStreamsGoOnAfterAUrlIsRetired(@TempDir Path temp) throws Exception {
    try (AlgorandTokenBridge bridge = new AlgorandTokenBridge(temp)) {
      String key = " --yes --key " + bridge.evm.key;
      long asset = bridge.wrappedAsset(bridge.erc20);
      Address holder = bridge.algorand.admin.address();
      mallard(bridge.command("token opt-in " + asset + key)).succeeds();
      Path file = temp.resolve("algorand/node.toml");
      NodeConfig direct = bridge.configs.removeFirst();
      NodeConfig retired;
      MallardNode started;
      try (StubHttpServer proxy =
          StubHttpServer.start(
              "/",
              exchange ->
                  AlgodForwarding.forward(
                      bridge.algod.http(), exchange, exchange.getRequestURI().toString(), 200))) {
        retired = withUrl(file, proxy.url());
        started = MallardNode.start(retired);
        bridge.closeLater(started::close);
        bridge.startNodes();
        var _ = started.reload(direct);
      }

      mallard(
              bridge.command(
                  "transfer --from 31461 --token DUCK --amount 3 --recipient " + holder + key))
          .succeeds();
      BigInteger paid = BigInteger.valueOf(300_000_000);
      bridge.await(
          () -> bridge.algod.client().holding(holder, asset).orElseThrow().amount().equals(paid));
      bridge.await(() ->
          bridge.nodes.getFirst().messages("31461-" + direct.chain().id()).stream()
              .anyMatch(
                  message -> message.has("transfer") && message.path("isFinal").asBoolean(false)));
      assertContains(
          assertThrows(IOException.class, () -> started.reload(retired)).getMessage(),
          "cannot be read");
    }
  }

  private static NodeConfig withUrl(Path file, String url) throws IOException {
    Files.writeString(
        file,
        Files.readString(file)
            .replaceFirst("(?m)^algod-urls = .*", "algod-urls = [\"" + url + "\"]"));
    ConfigResult config = ConfigFile.read(file, Map.of(), Map.of());
    return assertInstanceOf(ConfigResult.Valid.class, config).config();
  }
}
