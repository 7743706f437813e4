package dev.mallard.operations.evm.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Outbox;
import dev.mallard.fixture.StubHttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.web3j.ens.EnsResolutionException;
import org.web3j.tx.ReadonlyTransactionManager;

/** Tests the change that {@code defer-ens.mjs} makes to the generated wrappers. */
final class WrapperResolverTest {
  private static final String ADDRESS = "0x" + "aB".repeat(20);

  @Test
  void anAddressNeedsNoResolver() {
    var outbox =
        new Outbox(ADDRESS, null, new ReadonlyTransactionManager(null, ADDRESS), null) {
          boolean hasResolver() {
            return ensResolver != null;
          }
        };

    assertFalse(outbox.hasResolver());
    assertEquals(ADDRESS, outbox.getContractAddress());
    outbox.setSyncThreshold(7);
    assertEquals(7, outbox.getSyncThreshold());
  }

  @Test
  void aNameIsStillResolved() throws IOException {
    AtomicBoolean wasAsked = new AtomicBoolean();
    try (StubHttpServer node =
            StubHttpServer.responding(request -> {
              wasAsked.set(true);
              JsonObject error = JsonObject.of("code", -32601, "message", "method not found");
              return JsonObject.of(
                      "jsonrpc",
                      "2.0",
                      "id",
                      new JsonObject(request).getValue("id"),
                      "error",
                      error)
                  .encode();
            });
        ChainClient chain = ChainClient.open(5, node.url())) {
      assertThrows(EnsResolutionException.class, () -> chain.load(Outbox::load, "outbox.eth"));
      assertTrue(wasAsked.get());
    }
  }
}
