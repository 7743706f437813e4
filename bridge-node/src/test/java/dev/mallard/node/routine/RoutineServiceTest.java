package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.ChainConnector;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigFolder;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.Connectors;
import dev.mallard.node.metrics.Samples;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the metrics of the service that releases payouts and votes on prices, before it has read
 * its chain.
 */
final class RoutineServiceTest {
  /**
   * The counts of payouts must be absent, not 0, until they are read. A false 0 would resolve an
   * active alert, and the rise to the true value would fire a new alert.
   */
  @Test
  void payoutsAreNotCountedBeforeTheyAreRead(@TempDir Path folder) throws IOException {
    ConfigResult read =
        ConfigFile.read(
            ConfigFolder.withApiPort(folder, 8_001),
            Map.of(),
            Map.of("chain.rpc-urls", "http://127.0.0.1:1"));
    NodeConfig config = assertInstanceOf(ConfigResult.Valid.class, read, read::toString).config();
    BridgeKey key = BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom());
    Samples samples = new Samples();

    try (ChainConnector chain = Connectors.open(config, key);
        RoutineService service =
            new RoutineService(config, List.of(), chain, key.address(), InstantSource.system())) {
      service.writeTo(samples);
    }

    assertEquals(
        List.of("mallard_payouts_current 0.0"),
        samples.toString().lines().filter(line -> line.startsWith("mallard_payouts")).toList());
  }
}
