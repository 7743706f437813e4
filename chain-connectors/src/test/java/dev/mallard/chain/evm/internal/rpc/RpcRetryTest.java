package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.methods.request.Transaction;

final class RpcRetryTest {
  @ParameterizedTest
  @CsvSource({
    "execution reverted, 1",
    "EVM error InvalidFEOpcode, 1",
    "invalid opcode: INVALID, 1",
    "invalid jump destination, 1",
    "internal error, 2"
  })
  void retriesTheEndpointsFailuresButNotAContracts(String message, int expectedRequests)
      throws IOException {
    AtomicInteger requests = new AtomicInteger();
    String error = "{\"id\":0,\"error\":{\"code\":-32000,\"message\":\"" + message + "\"}}";
    try (StubHttpServer node =
        StubHttpServer.responding(
            _ -> requests.incrementAndGet() == 1 ? error : "{\"id\":0,\"result\":\"0x\"}")) {
      Web3j web3j = new EvmNode(URI.create(node.url())).web3j();
      String zero = BridgeAddress.ZERO.toHex();
      web3j.ethCall(Transaction.createEthCallTransaction(zero, zero, "0x"), () -> "latest").send();
      web3j.shutdown();
    }
    assertEquals(expectedRequests, requests.get());
  }
}
