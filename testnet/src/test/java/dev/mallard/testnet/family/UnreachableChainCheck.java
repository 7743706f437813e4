package dev.mallard.testnet.family;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpHandler;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.chain.ChainDescriptor;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Checks how a chain with a failing RPC is opened. A family's own {@code open} sends no request,
 * whereas a command's {@code Chains.open} contacts the RPC and reports its failure.
 */
final class UnreachableChainCheck {
  private UnreachableChainCheck() {}

  static void assertHolds(ChainDescriptor file, Chains chains) throws IOException {
    AtomicInteger requests = new AtomicInteger();
    HttpHandler failing =
        exchange -> {
          requests.incrementAndGet();
          exchange.sendResponseHeaders(500, -1);
          exchange.close();
        };
    try (StubHttpServer down = StubHttpServer.start("/", failing);
        Deployment lazy =
            Families.of(file).open(file.withRpc(URI.create(down.url())), Access.THIRD_PARTIES)) {
      assertEquals(0, requests.get());
      assertThrows(IOException.class, lazy::time);
      IOException failure = assertThrows(IOException.class, () -> chains.open(lazy.file()));
      assertFalse(failure instanceof MismatchException, failure::toString);
    }
  }
}
