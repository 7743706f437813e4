package dev.mallard.chain.cometbft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.Fence;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class CometRpcTest {
  @Test
  void eachRequestShowsProgressAndStopsAtAClosedFence() throws IOException {
    try (StubHttpServer server = StubHttpServer.responding(_ -> "{}")) {
      CometRpc rpc = new CometRpc(URI.create(server.url()));
      Fence fence = new Fence();
      assertThrows(IOException.class, () -> fence.run(() -> rpc.signedHeader(1)));
      assertEquals(1, fence.requests());
      assertThrows(
          Fence.ClosedError.class,
          () ->
              fence.run(() -> {
                fence.close();
                return rpc.broadcast(Bytes.of(1));
              }));
    }
  }
}
