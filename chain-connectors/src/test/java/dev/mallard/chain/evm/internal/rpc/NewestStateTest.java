package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.Web3j;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a balance behind a load balancer. At each backend, the balance equals its height. */
final class NewestStateTest {
  /** The heights of the backends that get the next requests. */
  private final Queue<Integer> heights = new ConcurrentLinkedQueue<>();

  private final AtomicInteger refusedBatches = new AtomicInteger();
  private volatile boolean takesBatches;

  @Test
  void aBackendThatLagsDoesNotShowAnOlderState() throws IOException {
    heights.addAll(List.of(7, 6, 7, 7, 6, 5, 8));
    assertEquals(List.of(7, 7, 8), readBalances(3));
  }

  @Test
  void aChainThatHasBecomeShorterIsAccepted() throws IOException {
    heights.addAll(List.of(7, 7, 5, 5, 5, 5, 5, 6));
    assertEquals(List.of(7, 5, 6), readBalances(3));
  }

  @Test
  void anEndpointWithoutBatchesSoonGetsNone() throws IOException {
    heights.addAll(List.of(7, 7, 8, 9, 10));
    assertEquals(List.of(7, 8, 9, 10), readBalances(4, _ -> false));
    assertEquals(2, refusedBatches.get());
  }

  @Test
  void aBriefOutageDoesNotEndTheCheck() throws IOException {
    heights.addAll(List.of(7, 7, 7, 7, 6, 7));
    assertEquals(List.of(7, 7, 7, 7), readBalances(4, read -> read == 0 || read == 3));
  }

  private List<Integer> readBalances(int count) throws IOException {
    return readBalances(count, _ -> true);
  }

  private List<Integer> readBalances(int count, IntPredicate hasBatches) throws IOException {
    List<Integer> balances = new ArrayList<>();
    try (StubHttpServer node = StubHttpServer.responding(this::respond)) {
      Web3j web3j = new EvmNode(URI.create(node.url())).web3j();
      for (int i = 0; i < count; i++) {
        takesBatches = hasBatches.test(i);
        var response = web3j.ethGetBalance(BridgeAddress.ZERO.toHex(), () -> "latest").send();
        balances.add(response.getBalance().intValueExact());
      }
      web3j.shutdown();
    }
    assertEquals(0, heights.size());
    return balances;
  }

  private String respond(String body) {
    JsonNode request = JsonMapper.shared().readTree(body);
    if (request.isArray() && !takesBatches) {
      refusedBatches.incrementAndGet();
      return "{\"id\":null,\"error\":{\"code\":-32600,\"message\":\"batches are disabled\"}}";
    }
    int height = heights.remove();
    return request.isArray()
        ? request.valueStream().map(call -> result(call, height)).toList().toString()
        : result(request, height);
  }

  private static String result(JsonNode call, int value) {
    return "{\"id\":" + call.get("id") + ",\"result\":\"0x" + Integer.toHexString(value) + "\"}";
  }
}
