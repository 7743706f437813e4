package dev.mallard.watcher.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class ChainKeyTest {
  private static final String OTHER_CHAIN = "{\"result\":\"0x2\"}";

  @TempDir Path folder;
  private final Semaphore asked = new Semaphore(0);
  private final CompletableFuture<Void> mayRespond = new CompletableFuture<>();

  @Test
  @Timeout(60)
  void aPauseKeepsItsPlaceWhenALaterAttemptOfItEnds() throws Exception {
    try (StubHttpServer first = StubHttpServer.responding(_ -> respondLate());
        StubHttpServer second = StubHttpServer.responding(_ -> respondLate());
        StubHttpServer fast = StubHttpServer.responding(_ -> OTHER_CHAIN);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      ChainKey key =
          new ChainKey(null, List.of(fileOf(first), fileOf(second), fileOf(fast)), folder);
      try {
        threads.execute(() -> failPause(key, "a", 0));
        asked.acquire();
        threads.execute(() -> failPause(key, "b", 1));
        asked.acquire();
        failPause(key, "a", 2);
        assertEquals(1, key.countRoutePausesBefore("b"));
      } finally {
        mayRespond.complete(null);
      }
    }
  }

  private String respondLate() {
    asked.release();
    mayRespond.join();
    return OTHER_CHAIN;
  }

  private void failPause(ChainKey key, String request, int endpoint) {
    assertThrows(
        IOException.class,
        () -> key.pauseRoute(request, folder.resolve(request), endpoint, _ -> null));
  }

  private static ChainDescriptor fileOf(StubHttpServer rpc) {
    BridgeAddress any = BridgeAddress.ZERO;
    return new ChainFile(new RsmId(1), URI.create(rpc.url()), any, any, any, any, 1, List.of());
  }
}
