package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.internal.rpc.RpcCall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests probing a Sonic chain, where the gas limit of one transaction is far below the gas limit in
 * the block headers.
 */
final class SonicProbeTest {
  private static final long BLOCK_GAS = 5_000_000_000L;

  /** The default network rules of Sonic 2.2.1. */
  private static final String RULES =
      """
      {"Dag": {"MaxParents": 10, "MaxFreeParents": 3, "MaxExtraData": 128},
       "Economy": {"Gas": {"MaxEventGas": 25028000, "EventGas": 28000, "ParentGas": 2400, "ExtraDataGas": 25}}}
      """;

  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc proxy;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    proxy = MisbehavingRpc.inFrontOf(anvil);
  }

  private ProbeReport probe(String rules, ChainProfile overrides) throws IOException {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getRules")) {
        response.remove("error");
        response.set("result", JsonMapper.shared().readTree(rules));
      } else if (method.equals("web3_clientVersion")) {
        response.put("result", "Sonic/v2.2.1/linux-amd64/go1.26.0");
      } else if (method.equals("eth_getBlockByNumber")
          && response.get("result") instanceof ObjectNode block) {
        block.put("gasLimit", RpcCall.quantity(BLOCK_GAS));
      }
    });
    return new EvmNode(proxy.url(), overrides).probe(false);
  }

  @Test
  void theLimitFollowsFromTheRules() throws IOException {
    assertEquals(24_980_000, probe(RULES, ChainProfile.NONE).profile().transactionGasMax());
  }

  @Test
  void anOverrideCanOnlyLowerTheLimit() throws IOException {
    ChainProfile lower = ChainProfile.NONE.with(ProfileKey.TRANSACTION_GAS_MAX, 10_000_000);
    assertEquals(10_000_000, probe(RULES, lower).profile().transactionGasMax());
    ChainProfile higher = ChainProfile.NONE.with(ProfileKey.TRANSACTION_GAS_MAX, 30_000_000);
    assertEquals(24_980_000, probe(RULES, higher).profile().transactionGasMax());
  }

  @Test
  void withoutUsableRulesTheProbeWarns() throws IOException {
    for (String rules :
        new String[] {
          "null",
          "[]",
          RULES.replace("2400", "-1"),
          RULES.replace("2400", "\"many\""),
          RULES.replace("2400", Long.toString(Long.MAX_VALUE))
        }) {
      String warnings = probe(rules, ChainProfile.NONE).warnings().toString();
      assertTrue(warnings.contains("set transaction-gas-max"), rules);
    }
  }
}
