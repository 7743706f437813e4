package dev.mallard.chain.evm.internal.rpc;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.fixture.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.Web3j;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the batching of concurrent requests. The fake chain node holds its first response until all
 * callers are waiting.
 */
@Tag("G-4")
final class BatchingWeb3jServiceTest {
  private static final int CALLERS = 50;

  private final JsonMapper json = JsonMapper.builder().build();
  private final AtomicInteger requests = new AtomicInteger();
  private final CountDownLatch allWaiting = new CountDownLatch(1);

  /** Responds to each balance request with the account's address as its balance. */
  private void respond(HttpExchange exchange) throws IOException {
    JsonNode request = json.readTree(exchange.getRequestBody().readAllBytes());
    requests.incrementAndGet();
    try {
      assertTrue(allWaiting.await(20, TimeUnit.SECONDS));
    } catch (InterruptedException stopped) {
      throw new IOException(stopped);
    }
    List<String> responses = new ArrayList<>();
    for (JsonNode call : request.isArray() ? request : json.createArrayNode().add(request)) {
      responses.addFirst(
          "{\"id\":" + call.get("id") + ",\"result\":" + call.get("params").get(0) + "}");
    }
    byte[] bytes =
        json.writeValueAsBytes(
            request.isArray()
                ? json.readTree(responses.toString())
                : json.readTree(responses.getFirst()));
    exchange.sendResponseHeaders(200, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Test
  void concurrentRequestsAreBatchedAndEachGetsItsOwnResponse() throws Exception {
    StubHttpServer node = StubHttpServer.start("/", this::respond);
    Web3j web3j = new EvmNode(URI.create(node.url())).web3jForMany();
    try {
      List<FutureTask<Long>> responses = new ArrayList<>();
      List<Thread> callers = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        String account = "0x" + Integer.toHexString(i);
        responses.add(
            new FutureTask<>(() ->
                web3j.ethGetBalance(account, () -> "latest").send().getBalance().longValueExact()));
        callers.add(Thread.ofPlatform().daemon().start(responses.getLast()));
      }
      waitFor(
          "all callers are waiting",
          () ->
              callers.stream().allMatch(caller -> caller.getState() == Thread.State.TIMED_WAITING));
      allWaiting.countDown();
      for (int i = 0; i < CALLERS; i++) {
        assertEquals(i, responses.get(i).get(20, TimeUnit.SECONDS));
      }
      assertTrue(requests.get() <= 2, requests + " requests");
    } finally {
      web3j.shutdown();
      node.close();
    }
  }

  @Test
  void aFailureMessageContainsNoClassName() throws IOException {
    String url = "http://127.0.0.1:" + TestPorts.free();
    Web3j web3j = new EvmNode(URI.create(url)).web3jForMany();
    try {
      assertEquals(
          url + ": connection refused",
          assertThrows(IOException.class, web3j.ethBlockNumber()::send).getMessage());
    } finally {
      web3j.shutdown();
    }
  }
}
