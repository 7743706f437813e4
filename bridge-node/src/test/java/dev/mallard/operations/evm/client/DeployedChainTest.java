package dev.mallard.operations.evm.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that an administrator counts as a council only if its {@code registry()} returns the
 * chain's StakeRegistry.
 */
final class DeployedChainTest {
  private static final BridgeAddress REGISTRY = BridgeAddress.fromHex("0x" + "11".repeat(20));

  /**
   * Returns whether an administrator is recognised as a council when the RPC responds to every call
   * with the given {@code result} or {@code error} field.
   */
  private static boolean isCouncil(String field, Object value) throws IOException {
    StubHttpServer node =
        StubHttpServer.responding(request ->
            JsonObject.of(
                    "jsonrpc", "2.0", "id", new JsonObject(request).getValue("id"), field, value)
                .encode());
    URI rpc = URI.create(node.url());
    ChainFile file =
        new ChainFile(new RsmId(5), rpc, REGISTRY, REGISTRY, REGISTRY, REGISTRY, 1, List.of());
    try (DeployedChain chain = new DeployedChain(file, ChainClient.open(5, rpc.toString()))) {
      return chain.council("0x" + "22".repeat(20)).isPresent();
    } finally {
      node.close();
    }
  }

  @Test
  void onlyAContractThatNamesThisChainsRegistryIsACouncil() throws IOException {
    String padding = "0x" + "00".repeat(12);
    assertEquals(
        List.of(true, false, false, false),
        List.of(
            isCouncil("result", padding + "11".repeat(20)),
            isCouncil("result", padding + "33".repeat(20)),
            isCouncil("result", "0x"),
            isCouncil("error", JsonObject.of("code", 3, "message", "execution reverted"))));
  }

  @Test
  void anRpcFailureIsNotTreatedAsASingleAdministrator() {
    JsonObject error = JsonObject.of("code", -32603, "message", "database is closed");
    assertThrows(IOException.class, () -> isCouncil("error", error));
  }
}
