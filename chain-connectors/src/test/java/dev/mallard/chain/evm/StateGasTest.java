package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateGasTest {
  @Test
  void onlyAWorkingEndpointThatRefusesTheTrialCountsAsPrague(@TempDir Path folder)
      throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001);
        MisbehavingRpc rpc = MisbehavingRpc.inFrontOf(anvil)) {
      EvmNode node = new EvmNode(rpc.url());
      refuse(rpc, "eth_call"::equals, "contract creation is not allowed");
      assertEquals(StateGas.PRAGUE, node.stateGasAhead());

      refuse(rpc, _ -> true, "header not found");
      assertThrows(IOException.class, node::stateGas);
      assertThrows(IOException.class, node::stateGasAhead);
    }
  }

  private static void refuse(MisbehavingRpc rpc, Predicate<String> methods, String message) {
    rpc.inject((method, _, response) -> {
      if (methods.test(method)) {
        response.remove("result");
        response.putObject("error").put("code", -32000).put("message", message);
      }
    });
  }
}
