package dev.mallard.cli.check;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.chain.spi.NodeService;
import dev.mallard.cli.common.FakeNodeDependencies;
import dev.mallard.config.KeyLocation;
import dev.mallard.config.NodeConfig;
import dev.mallard.fixture.TestPorts;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.node.provider.LedgerChain;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a running node and {@code mallard check --live} with a kind of chain that a plug-in
 * provides.
 */
final class PluginFamilyTest {
  private static final RsmId ID = new RsmId(1);
  private static final BridgeSigner KEY = Validators.key(7);
  private static final String HOST = "127.0.0.1";

  private final List<String> calls = new CopyOnWriteArrayList<>();
  @TempDir private Path folder = Path.of("");

  @Test
  void aPluginServiceRunsWithTheNodeAndAddsHealthAndMetrics() throws IOException {
    NodeConfig config = config();
    NodeEnvironment environment =
        new NodeEnvironment() {
          @Override
          public BridgeSigner key(NodeConfig any, SignatureScheme scheme) {
            return KEY;
          }
        };
    try (MallardNode node = MallardNode.start(config, environment)) {
      assertEquals(List.of("start"), calls);
      waitFor(
          "its health check",
          () ->
              node.view().status().health().stream().anyMatch(row -> row.detail().equals("lags")));
      URI metrics = URI.create("http://" + HOST + ":" + config.api().port() + "/metrics");
      try (InputStream response = metrics.toURL().openStream()) {
        String text = new String(response.readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(text.contains("\nmallard_acme_lag{shard=\"a\"} 2.5\n"), text);
      }
    }
    assertEquals(List.of("start", "close"), calls);
  }

  @Test
  void aPluginsChecksAppearInTheLiveCheck() throws Exception {
    List<Finding> rows =
        new LiveCheck(
                config(), FakeNodeDependencies.withRegisteredKey(), new Chains(Access.COMMAND))
            .run();
    assertTrue(
        rows.contains(Finding.error(Code.CONNECTOR, "licence", "expired", "renew it")),
        rows::toString);
  }

  private NodeConfig config() throws IOException {
    Path file = folder.resolve("blocks.log");
    LogLedger.create(file);
    int peerPort = TestPorts.free();
    try (LedgerDesk desk = new LedgerDesk(ID, new LogLedger(file), InstantSource.system())) {
      String endpoint = HOST + ":" + peerPort;
      desk.name(Map.of(KEY.address(), endpoint));
      RsmId other = new RsmId(2);
      return new NodeConfig(
          new NodeConfig.Identity(new KeyLocation.Keystore(folder, folder)),
          new NodeConfig.Chain(ID, new Acme(new LedgerChain(file.toUri()), calls), 100, 60),
          List.of(
              new NodeConfig.Remote(
                  other, other.asAddress(), Optional.empty(), List.of(), Optional.empty())),
          new NodeConfig.Net(Endpoint.parse(endpoint), HOST, peerPort, Protection.SIGNED),
          new NodeConfig.Api(HOST, TestPorts.free(), Optional.empty()),
          folder.resolve("data"),
          C3bParameters.defaults(),
          new NodeConfig.Delivery(12, 12_000_000, 10_000, 1_800, 168));
    }
  }

  /**
   * A plug-in chain that reuses the file ledger's connector and is also the {@link NodeService}
   * that the plug-in runs inside the node.
   */
  private record Acme(LedgerChain file, List<String> calls)
      implements ConfiguredChain, NodeService {
    @Override
    public ChainConnector open(NodeContext node) throws IOException {
      return file.open(node);
    }

    @Override
    public ValidatorList validators(NodeContext node) throws IOException {
      return file.validators(node);
    }

    @Override
    public List<HealthCheck> liveChecks() {
      return List.of(new HealthCheck("licence", false, "expired", "renew it"));
    }

    @Override
    public List<NodeService> services(ChainConnector connector, NodeContext node) {
      return List.of(this);
    }

    @Override
    public void start() {
      calls.add("start");
    }

    @Override
    public List<HealthCheck> health() {
      return List.of(new HealthCheck("acme", false, "lags", "wait"));
    }

    @Override
    public List<Gauge> metrics() {
      return List.of(new Gauge("acme_lag", "Blocks behind.", 2.5, List.of("shard", "a")));
    }

    @Override
    public void close() {
      calls.add("close");
    }
  }
}
