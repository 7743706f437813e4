package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class HttpEnvironmentTest {
  @Test
  void concurrentRequestsGetTheirOwnResponsesBesideAStalledOne() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/echo",
        exchange -> {
          try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.createContext(
        "/stall",
        exchange -> {
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write(0);
          exchange.getResponseBody().flush();
        });
    server.start();
    URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
        RpcEnvironment environment =
            new HttpEnvironment(RpcLimits.DEFAULT, InstantSource.system())) {
      var stall = environment.connect(url.resolve("/stall"), Duration.ofMillis(500), 2);
      var echo = environment.connect(url.resolve("/echo"), Duration.ofMinutes(1), 1 << 20);
      List<Future<?>> calls = new ArrayList<>();
      calls.add(
          callers.submit(() -> assertThrows(IOException.class, () -> stall.post(new byte[0]))));
      for (int caller = 0; caller < 6; caller++) {
        Random random = new Random(caller);
        calls.add(
            callers.submit(() -> {
              for (int size = 1; size <= 1 << 20; size *= 4) {
                byte[] request = new byte[size];
                random.nextBytes(request);
                assertArrayEquals(request, echo.post(request));
              }
              return null;
            }));
      }
      for (Future<?> call : calls) {
        call.get();
      }
    } finally {
      server.stop(0);
    }
  }
}
