package dev.mallard.operations.family.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.node.status.HealthCode;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.stake.CosmosSource;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests which threads can see a chain's display name, and that the name changes only displayed
 * texts.
 */
final class ChainNamesTest {
  private static final RsmId ALPHA = new RsmId(6_101);

  @Test
  void otherThreadsKnowNamesOnlyWhileTheyAreShared() throws IOException {
    assertEquals(
        "Alpha (chain 6101)",
        named(() -> ChainNames.shareWithProcess(ChainNamesTest::labelOnAnotherThread)));
    assertEquals("chain 6101", named(ChainNamesTest::labelOnAnotherThread));
  }

  @Test
  void aHealthCheckKeepsItsComponent() throws IOException {
    var check = named(() -> HealthCode.PEERS.of(ALPHA).passing(""));
    assertEquals("peers 6101", check.component());
    assertEquals("peers 6101 (Alpha)", named(check::title));
  }

  @Test
  void aPrecompileErrorIsRecognizedOnANamedChain() throws IOException {
    JsonObject error =
        JsonObject.of(
            "code", -32_000, "message", "rpc error: code = Internal desc = validator not found");
    try (StubHttpServer rpc =
            StubHttpServer.responding(request ->
                JsonObject.of(
                        "jsonrpc",
                        "2.0",
                        "id",
                        new JsonObject(request).getValue("id"),
                        "error",
                        error)
                    .encode());
        ChainClient chain = ChainClient.open(ALPHA.value(), rpc.url())) {
      IOException failure =
          assertThrows(
              IOException.class, () -> named(() -> chain.call(ALPHA.asAddress().toHex(), "0x")));
      assertTrue(CosmosSource.isPrecompileError(failure), failure::toString);
    }
  }

  private static String labelOnAnotherThread() {
    return CompletableFuture.supplyAsync(
            () -> ChainNames.chainLabel(ALPHA), Thread::startVirtualThread)
        .join();
  }

  private static <T> T named(ScopedValue.CallableOp<T, IOException> task) throws IOException {
    ChainListing listing =
        new ChainListing(
            Optional.empty(),
            Optional.of("Alpha"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return ChainNames.newScope()
        .call(() -> {
          ChainNames.learn(ALPHA, listing);
          return task.call();
        });
  }
}
