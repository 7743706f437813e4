package dev.mallard.chain.algorand;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.fixture.ScriptedServer;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeploymentCheckTest {
  @ParameterizedTest
  @CsvSource({"402, '', quota", "403, '', quota", "429, 3000, quota", "502, '', start algod"})
  void theRemedyFitsTheRefusal(int status, String retryAfter, String remedy) throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(
            request -> request.respond(status, "no", "Retry-After: " + retryAfter))) {
      List<URI> urls = List.of(URI.create("http://127.0.0.1:" + server.port()));
      AlgorandOptions options = new AlgorandOptions(urls, "", Bytes32.ZERO.not(), 1, 2, 3, 1);
      HealthCheck check = new DeploymentCheck(options).liveChecks(1).getFirst();
      assertFalse(check.ok());
      assertTrue(check.remedy().contains(remedy), check::toString);
    }
  }

  @Test
  void onlyTheFirstAlgodGetsTheToken() throws IOException {
    try (ScriptedServer own = new ScriptedServer(request -> request.respond(500, "no"));
        ScriptedServer other = new ScriptedServer(request -> request.respond(500, "no"))) {
      List<URI> urls =
          Stream.of(own, other).map(one -> URI.create("http://127.0.0.1:" + one.port())).toList();
      AlgorandOptions options = new AlgorandOptions(urls, "secret", Bytes32.ZERO.not(), 1, 2, 3, 1);
      new DeploymentCheck(options).liveChecks(1);
      options.algods().forEach(algod -> assertThrows(IOException.class, algod::status));
      assertEquals(Set.of(true), hasToken(own));
      assertEquals(Set.of(false), hasToken(other));
    }
  }

  private static Set<Boolean> hasToken(ScriptedServer server) {
    return server.requests().stream()
        .map(request -> "secret".equals(request.header("x-algo-api-token")))
        .collect(Collectors.toSet());
  }
}
