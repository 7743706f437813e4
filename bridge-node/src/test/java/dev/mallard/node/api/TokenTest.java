package dev.mallard.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.operations.flow.guide.ChainGuide;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokenTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final List<String> GUARDED =
      List.of("/v1/status", "/v1/messages", "/v1/peers", "/metrics", "/openapi.yaml", "/nonsense");

  @TempDir private Path folder = Path.of("");

  private RestFixture start(String host) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), TOKEN + "\n");
    return new RestFixture(ApiLimits.defaults(), host, Optional.of(file));
  }

  @Test
  void aNonLoopbackServerWithoutATokenDoesNotStart() {
    IOException refused =
        assertThrows(
            IOException.class,
            () -> new RestFixture(ApiLimits.defaults(), "0.0.0.0", Optional.empty()));
    assertTrue(String.valueOf(refused.getMessage()).contains("api.token-file"));
  }

  @Test
  void everythingButTheHealthProbesNeedsTheToken() throws Exception {
    try (RestFixture rest = start("0.0.0.0")) {
      for (String target : GUARDED) {
        HttpResponse<String> response = rest.get(target);
        assertEquals(401, response.statusCode(), target);
        assertTrue(
            response.headers().firstValue("WWW-Authenticate").orElseThrow().startsWith("Bearer"));
        assertFalse(response.body().contains(TOKEN));
      }
      assertEquals(200, rest.get("/health/live").statusCode());
      assertEquals(200, rest.get("/v1/status", "Authorization", "Bearer " + TOKEN).statusCode());
      assertEquals(200, rest.get("/v1/status", "Authorization", "bearer " + TOKEN).statusCode());
    }
  }

  @Test
  void readinessGivesItsStatusCodeWithoutTheTokenAndItsReasonsOnlyWithIt() throws Exception {
    try (RestFixture rest = start("127.0.0.1")) {
      assertEquals(200, rest.get("/health/ready").statusCode());
      rest.view().becomeUnhealthy();
      HttpResponse<String> probe = rest.get("/health/ready");
      assertEquals(503, probe.statusCode());
      assertFalse(probe.body().contains("chain"), probe.body());
      HttpResponse<String> operator = rest.get("/health/ready", "Authorization", "Bearer " + TOKEN);
      assertEquals(503, operator.statusCode());
      assertTrue(operator.body().contains("look at the chain's RPC"), operator.body());
      assertEquals(401, rest.get("/health/ready", "Authorization", "Bearer wrong").statusCode());
    }
  }

  @Test
  void aNearlyCorrectTokenIsRejected() throws Exception {
    try (RestFixture rest = start("127.0.0.1")) {
      for (String header :
          List.of(
              "Bearer " + TOKEN + "0",
              "Bearer " + TOKEN.substring(1),
              "Bearer",
              "Bearer ",
              TOKEN,
              "Basic " + TOKEN,
              "Bearer " + TOKEN.replace('f', 'F'))) {
        assertEquals(401, rest.get("/v1/status", "Authorization", header).statusCode(), header);
      }
    }
  }

  @Test
  void aPortInUseIsAnErrorWithARemedy() throws Exception {
    try (RestFixture rest = new RestFixture()) {
      var taken = new dev.mallard.config.NodeConfig.Api("127.0.0.1", rest.port(), Optional.empty());
      ApiServer second = new ApiServer(taken, rest.view(), () -> "", ChainGuide.open(List.of()));
      IOException refused = assertThrows(IOException.class, second::start);
      assertTrue(String.valueOf(refused.getMessage()).contains("api.port " + rest.port()));
      second.close();
    }
  }
}
