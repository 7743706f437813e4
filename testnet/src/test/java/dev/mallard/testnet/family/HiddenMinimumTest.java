package dev.mallard.testnet.family;

import static dev.mallard.testnet.harness.Cli.mallard;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.fixture.ScriptedServer;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.testnet.harness.SetupChain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests message prices and fee estimates on a chain whose minimum gas price is so high that a
 * transaction offers it only when it is replaced, and not on its first broadcast.
 */
@Tag("system")
final class HiddenMinimumTest {
  private static final long MINIMUM = 500_000_000_000L;

  @Test
  void pricesAndAffordableEstimatesIncludeTheMinimum(@TempDir Path folder) throws IOException {
    try (SetupChain chain = new SetupChain(folder, 31471, 0);
        ScriptedServer proxy = new ScriptedServer(request -> respond(chain.rpcUrl(), request));
        ChainClient client = ChainClient.connect(URI.create("http://127.0.0.1:" + proxy.port()))) {
      mallard(chain.deployCommand()).succeeds();
      EvmDeployment view = new EvmDeployment(new DeployedChain(chain.file(), client));
      Plan plan = Wallet.open(client, 0).plan(List.of(new Step("pay", 1, Work.none())));
      assertAll(
          () -> assertTrue(view.inbox().gasCosts().weiPerGas().longValue() >= MINIMUM, "the price"),
          () -> assertTrue(plan.estimate().fees().longValue() >= MINIMUM, "the estimate"));

      // The apparent minimum may only reflect the price that another sender paid. An account that
      // cannot afford it must therefore still be able to send.
      chain.rpc.order("anvil_setBalance", plan.estimate().payer(), RpcCall.quantity(MINIMUM / 2));
      assertEquals(client.feePerGas(), plan.estimate().fees());
    }
  }

  private static void respond(URI chain, ScriptedServer.Exchange request) throws IOException {
    HttpEndpoint node = new HttpEndpoint(chain, Duration.ofMinutes(1), 1 << 20);
    JsonNode calls = JsonMapper.shared().readTree(request.body());
    JsonNode responses = JsonMapper.shared().readTree(node.post(request.body().getBytes(UTF_8)));
    for (int i = 0; i < calls.size(); i++) {
      if (calls.path(i).path("method").asString("").equals("eth_gasPrice")) {
        ((ObjectNode) responses.get(i)).put("result", RpcCall.quantity(MINIMUM));
      }
    }
    request.respond(200, responses.toString());
  }
}
