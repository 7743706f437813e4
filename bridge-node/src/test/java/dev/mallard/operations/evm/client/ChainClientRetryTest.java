package dev.mallard.operations.evm.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which RPC errors the chain client retries, against a mock RPC that returns a fixed sequence
 * of responses.
 */
final class ChainClientRetryTest {
  private static final String NOT_INDEXED_YET =
      error("failed to get receipts from comet block: tx not found: hash=0x12");

  private static String error(String message) {
    return "{\"jsonrpc\":\"2.0\",\"id\":1,\"error\":{\"code\":-32000,\"message\":\""
        + message
        + "\"}}";
  }

  private static long latestBlock(List<String> responses) throws IOException {
    Iterator<String> next = responses.iterator();
    StubHttpServer node = StubHttpServer.responding(request -> next.next());
    try (ChainClient chain = ChainClient.open(1, node.url())) {
      return chain.latestBlock();
    } finally {
      node.close();
    }
  }

  @Test
  void aRequestIsRetriedWhileTheBlocksTransactionsAreNotIndexed() throws IOException {
    String block = "{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":\"0x7\"}";
    assertEquals(7, latestBlock(List.of(NOT_INDEXED_YET, NOT_INDEXED_YET, block)));
  }

  @Test
  void otherErrorsAreNotRetried() {
    assertThrows(IOException.class, () -> latestBlock(List.of(error("no"))));
  }
}
