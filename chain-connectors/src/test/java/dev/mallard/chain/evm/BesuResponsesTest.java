package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.methods.request.Transaction;

/** Tests responses in which Besu differs from geth. */
final class BesuResponsesTest {
  private static final long GOQUORUM_BYTES = 65_536;

  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc proxy;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    proxy = MisbehavingRpc.inFrontOf(anvil);
  }

  private ProbeReport probeWithoutWeb3(int code, String message, boolean hasQbftApi)
      throws IOException {
    proxy.inject((method, params, response) -> {
      if (method.equals("web3_clientVersion")) {
        response.putObject("error").put("code", code).put("message", message);
      } else if (method.equals("qbft_getValidatorsByBlockNumber") && hasQbftApi) {
        response.remove("error");
        response.putArray("result").add(TestBridge.OTHER_ADDRESS.toHex());
      }
    });
    return new EvmNode(proxy.url(), ChainProfile.INSTANT).probe(false);
  }

  @Test
  void besuWithoutTheWeb3ApiIsNotTakenForGoQuorum() throws IOException {
    assertEquals(
        ChainProfile.INSTANT, probeWithoutWeb3(-32604, "Method not enabled", false).toRecord());
    assertEquals(ChainProfile.INSTANT, probeWithoutWeb3(-32601, "forbidden", true).toRecord());
  }

  @Test
  void anUnknownClientGetsGoQuorumsSizeLimitWithAWarning() throws IOException {
    ProbeReport report = probeWithoutWeb3(-32601, "the method does not exist", false);
    assertEquals(GOQUORUM_BYTES, report.profile().transactionBytesMax());
    assertTrue(report.warnings().toString().contains("transaction-bytes-max"));
  }

  @Test
  void aDisabledMethodIsNotRetried() {
    assertFalse(new RpcResponse.Failure(-32604, "Method not enabled", "").isUnexplained());
  }

  @Test
  void nullForMissingStateIsAnError() throws IOException {
    proxy.inject((method, params, response) -> response.putNull("result"));
    String account = TestBridge.OTHER_ADDRESS.toHex();
    DefaultBlockParameter block = DefaultBlockParameter.valueOf(BigInteger.ZERO);
    Web3j web3j = new EvmNode(proxy.url()).web3j();
    try {
      assertTrue(web3j.ethGetCode(account, block).send().hasError());
      assertTrue(web3j.ethGetBalance(account, block).send().hasError());
      Transaction call = Transaction.createEthCallTransaction(account, account, "0x");
      assertTrue(web3j.ethCall(call, block).send().hasError());
      assertFalse(web3j.ethGetTransactionReceipt("0x" + "11".repeat(32)).send().hasError());
    } finally {
      web3j.shutdown();
    }
  }
}
