package dev.mallard.testnet.harness.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.toolchain.EthPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the Ethereum chain's setup without running geth and Lodestar; {@code EthNetworkTest} runs
 * them.
 */
final class EthChainTest {
  @Test
  void genesisHasAmsterdamItsSystemContractsAndTheUsersFunds() {
    String development =
        "{\"config\":{\"blobSchedule\":{}},\"alloc\":{\"0f\":{\"code\":\"0x00\"}}}";
    JsonNode genesis =
        JsonMapper.shared()
            .readTree(EthGenesis.forGeth(ChainFamily.ETH.id(1), development, GethHome.AT_GENESIS));
    assertEquals("0x00", genesis.at("/alloc/0f/code").asString());
    assertEquals(0, genesis.at("/config/amsterdamTime").asLong(-1));
    assertEquals(81_002, genesis.at("/config/chainId").asLong());
    assertTrue(genesis.path("alloc").has(Accounts.address(NetworkPlan.USER)));
  }

  @Test
  void ethChainsAreRecognisedByTheirIds() {
    for (ChainFamily family : ChainFamily.values()) {
      for (int side = 0; side < NetworkPlan.CHAINS_MAX; side++) {
        assertEquals(
            family == ChainFamily.ETH, ChainFamily.ETH.containsChainId(family.id(side).value()));
      }
    }
  }

  @Test
  void lodestarIsPinnedByHashesAndNamesNoRegistry() throws IOException {
    Path lock = Checkout.find(EthPrograms.LODESTAR + "/package-lock.json").orElseThrow();
    JsonNode packages = JsonMapper.shared().readTree(Files.readString(lock)).path("packages");
    assertTrue(packages.has("node_modules/@chainsafe/lodestar"));
    for (Map.Entry<String, JsonNode> entry : packages.properties()) {
      JsonNode pinned = entry.getValue();
      assertFalse(pinned.has("resolved"), entry.getKey());
      assertTrue(
          entry.getKey().isEmpty() || pinned.has("integrity") || pinned.has("inBundle"),
          entry.getKey());
    }
  }
}
