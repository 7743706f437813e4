package dev.mallard.operations.family;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.fixture.Waiter;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ChainsTest {
  @Test
  @Timeout(60)
  void aWaitingCallerDoesNotInheritAnInterruption() throws Exception {
    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Void> mayRespond = new CompletableFuture<>();
    try (Chains chains = new Chains(Access.COMMAND);
        StubHttpServer rpc =
            StubHttpServer.responding(request -> {
              asked.complete(null);
              mayRespond.join();
              return respond(request);
            })) {
      ChainFile file = fileOf(rpc);
      FutureTask<Deployment> cancelled = new FutureTask<>(() -> chains.open(file));
      FutureTask<Deployment> waiting = new FutureTask<>(() -> chains.open(file));
      Thread first = Thread.ofPlatform().start(cancelled);
      asked.join();
      Thread second = Thread.ofPlatform().start(waiting);
      Waiter.waitFor("the second caller waits", () -> second.getState() == Thread.State.BLOCKED);

      first.interrupt();
      first.join();
      mayRespond.complete(null);

      assertThrows(ExecutionException.class, cancelled::get);
      assertEquals(file.id(), waiting.get().id());
    }
  }

  @Test
  void aChainThatOpensAfterTheCloseIsNotHandedOut() throws IOException {
    Chains chains = new Chains(Access.COMMAND);
    AtomicInteger requests = new AtomicInteger();
    try (StubHttpServer rpc =
        StubHttpServer.responding(request -> {
          requests.incrementAndGet();
          chains.close();
          return respond(request);
        })) {
      ChainFile file = fileOf(rpc);
      assertThrows(IOException.class, () -> chains.open(file));

      requests.set(0);
      assertThrows(IOException.class, () -> chains.open(file));
      assertEquals(0, requests.get());
    }
  }

  @Test
  void aChainThatIsOutdatedWhileItOpensIsNotHandedOut() throws IOException {
    AtomicInteger requests = new AtomicInteger();
    try (Chains chains = new Chains(Access.COMMAND);
        StubHttpServer rpc =
            StubHttpServer.responding(request -> {
              if (requests.incrementAndGet() == 1) {
                chains.closeIf(_ -> true);
              }
              return respond(request);
            })) {
      ChainFile file = fileOf(rpc);
      assertThrows(IOException.class, () -> chains.openUnchecked(file));
      assertEquals(file.id(), chains.open(file).id());
    }
  }

  private static String respond(String request) {
    return new JsonObject().put("result", request.contains("eth_chainId") ? "0x1" : "0x").encode();
  }

  private static ChainFile fileOf(StubHttpServer rpc) {
    BridgeAddress any = BridgeAddress.ZERO;
    return new ChainFile(new RsmId(1), URI.create(rpc.url()), any, any, any, any, 1, List.of());
  }
}
