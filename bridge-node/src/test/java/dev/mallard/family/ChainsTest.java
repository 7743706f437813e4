package dev.mallard.family;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ChainsTest {
  @Test
  void aChainThatOpensAfterTheCloseIsNotHandedOut() throws IOException {
    Chains chains = new Chains(Access.COMMAND);
    AtomicInteger requests = new AtomicInteger();
    try (StubHttpServer rpc =
        StubHttpServer.responding(request -> {
          requests.incrementAndGet();
          chains.close();
          return new JsonObject()
              .put("result", request.contains("eth_chainId") ? "0x1" : "0x")
              .encode();
        })) {
      BridgeAddress any = BridgeAddress.ZERO;
      ChainFile file =
          new ChainFile(new RsmId(1), URI.create(rpc.url()), any, any, any, any, 1, List.of());
      assertThrows(IOException.class, () -> chains.open(file));

      requests.set(0);
      assertThrows(IOException.class, () -> chains.open(file));
      assertEquals(0, requests.get());
    }
  }
}
