package dev.mallard.testnet.http;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.fixture.ScriptedServer.Exchange;
import dev.mallard.testnet.abci.AbciChain;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the ABCI connector behind a balancer in front of a CometBFT validator. */
@Tag("system")
final class CometBalancerTest extends BalancerConformance {
  private static final Pattern HEIGHT = Pattern.compile("[?&]height=(\\d+)");

  @AutoClose private AbciChain chain;

  @BeforeAll
  void startChain(@TempDir Path folder) throws Exception {
    chain = new AbciChain(OUTGOING.source().value(), "1", "100ms", folder);
    chain.start(0);
    chain.run(
        0,
        "connect",
        remote().firstSet().toHexString(),
        "--chain=" + OUTGOING.destination().value());
  }

  @Override
  HttpEndpoint node() {
    return new HttpEndpoint(chain.url(0), Duration.ofMinutes(1), 1 << 22);
  }

  @Override
  ChainConnector connect(URI url) {
    return chain.connector(url);
  }

  @Override
  RemoteChain remote() {
    return new RemoteChain(INCOMING, OUTGOING.source().asAddress());
  }

  /**
   * Returns a backend that stays at the present height. It can serve only the application states
   * that the connector has already queried.
   */
  @Override
  Balancer.Backend freeze() throws IOException {
    Balancer.Reply status = balancer.forward("/status", "");
    long head =
        Long.parseLong(status.json().at("/result/sync_info/latest_block_height").asString());
    List<String> states = balancer.requests().stream().map(CometBalancerTest::appHash).toList();
    return request -> {
      String path = Balancer.path(request);
      Matcher height = HEIGHT.matcher(path);
      if (height.find() && Long.parseLong(height.group(1)) > head) {
        return new Balancer.Reply(500, "{\"error\":{\"code\":-32603,\"data\":\"no such height\"}}");
      }
      if (path.startsWith("/abci_query") && !states.contains(appHash(request))) {
        return balancer.forward(path.replace(appHash(request), "ab".repeat(32)), "");
      }
      return path.equals("/status") ? status : balancer.forward(request);
    };
  }

  private static String appHash(Exchange request) {
    return Balancer.path(request).replaceFirst(".*data=0x", "");
  }

  @Override
  void sendMessage() {
    chain.send(OUTGOING.destination(), List.of("hello"));
  }

  @Override
  void finalizeBlocks() throws Exception {
    chain.awaitProven();
  }

  @Override
  Optional<String> broadcastIn(Exchange request) {
    return Optional.of(request.body()).filter(body -> !body.isEmpty());
  }
}
