package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.methods.request.Transaction;

final class RpcRetryTest {
  @ParameterizedTest
  @CsvSource({
    "execution reverted, 2",
    "EVM error InvalidFEOpcode, 2",
    "invalid opcode: INVALID, 2",
    "invalid jump destination, 2",
    "internal error, 6"
  })
  void retriesTheEndpointsFailuresAndOnlyConfirmsAContracts(String message, int expectedRequests)
      throws IOException {
    AtomicInteger requests = new AtomicInteger();
    String error = "{\"id\":0,\"error\":{\"code\":-32000,\"message\":\"" + message + "\"}}";
    try (StubHttpServer node =
        StubHttpServer.responding(_ -> {
          requests.incrementAndGet();
          return error;
        })) {
      Web3j web3j = new EvmNode(URI.create(node.url())).web3j();
      String zero = BridgeAddress.ZERO.toHex();
      web3j.ethCall(Transaction.createEthCallTransaction(zero, zero, "0x"), () -> "latest").send();
      web3j.shutdown();
    }
    assertEquals(expectedRequests, requests.get());
  }

  @ParameterizedTest
  @CsvSource({"-32000, header not found, 7", "3, execution reverted, 7", "-32601, no method, "})
  void onlyAMissingMethodIsBelievedAtOnce(int code, String message, Long expected) {
    AtomicInteger requests = new AtomicInteger();
    String error = "{\"id\":0,\"error\":{\"code\":" + code + ",\"message\":\"" + message + "\"}}";
    Long number;
    try (StubHttpServer node =
        StubHttpServer.responding(
            _ -> requests.incrementAndGet() == 1 ? error : "{\"id\":0,\"result\":\"0x7\"}")) {
      number = new EvmNode(URI.create(node.url())).blockNumber();
    } catch (IOException refused) {
      number = null;
    }
    assertEquals(expected, number);
  }

  @ParameterizedTest
  @CsvSource({"header not found, 0x7", "missing trie node, "})
  void aReadOfANumberedBlockWaitsOnlyForALaggingBackend(String message, String expected)
      throws IOException {
    AtomicInteger requests = new AtomicInteger();
    String error = "{\"id\":0,\"error\":{\"code\":-32000,\"message\":\"" + message + "\"}}";
    try (StubHttpServer node =
        StubHttpServer.responding(
            _ -> requests.incrementAndGet() <= 3 ? error : "{\"id\":0,\"result\":\"0x7\"}")) {
      Web3j web3j = new EvmNode(URI.create(node.url())).web3j();
      assertEquals(
          expected,
          web3j.ethGetBalance(BridgeAddress.ZERO.toHex(), () -> "0x9").send().getResult());
      web3j.shutdown();
    }
  }

  @Test
  void malformedCodeNamesTheEndpoint() throws IOException {
    try (StubHttpServer server = StubHttpServer.responding(_ -> "{\"id\":0,\"result\":true}")) {
      EvmNode node = new EvmNode(URI.create(server.url()));
      for (Executable read :
          List.<Executable>of(
              () -> node.hasCode(BridgeAddress.ZERO),
              () -> node.contractsVersion(BridgeAddress.ZERO))) {
        String message = assertThrows(IOException.class, read).getMessage();
        assertTrue(message.startsWith(node.name()), message);
      }
    }
  }
}
