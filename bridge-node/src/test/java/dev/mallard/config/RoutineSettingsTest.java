package dev.mallard.config;

import static dev.mallard.config.ConfigFolder.errors;
import static dev.mallard.config.ConfigFolder.validConfig;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the configuration keys of routine work: the payout releases and price votes that a node
 * sends by itself.
 */
final class RoutineSettingsTest {
  private ConfigFolder example;

  @BeforeEach
  void writeExample(@TempDir Path folder) throws IOException {
    example = new ConfigFolder(folder);
  }

  @Test
  void allWorkIsOffUnlessItIsSet() {
    assertEquals(RoutineSettings.OFF, validConfig(example.read()).routine());
  }

  @Test
  void budgetsAndRatesAreDecimalNumbers() throws IOException {
    example
        .with("# release-budget", "release-budget = 0.0001")
        .with("# price-budget", "price-budget = 2")
        .with("# price-rpc-urls", "price-rpc-urls = [\"http://127.0.0.1:1\"]")
        .with("# coin-value", "coin-value = \"0.25\"");
    RoutineSettings read = validConfig(example.read()).routine();
    assertEquals(BigInteger.TEN.pow(14), read.releaseBudget());
    assertEquals(BigInteger.TEN.pow(18).shiftLeft(1), read.priceBudget());
    assertEquals(
        Map.of(
            new RsmId(31_338),
            new RoutineSettings.RemotePrice(
                List.of(URI.create("http://127.0.0.1:1")),
                Optional.of(new BigDecimal("0.25")),
                Optional.empty())),
        read.prices());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "release-budget | -1",
        "release-budget | nan",
        "release-budget | true",
        "price-budget | 1",
        "coin-value | 0",
        "price-feed | 7",
        "price-rpc-urls | [\"http://127.0.0.1:1\"]"
      })
  void aWrongOrIncompleteSettingIsNamed(String key, String value) throws IOException {
    List<String> found = errors(example.with("# " + key, key + " = " + value).read());
    assertTrue(found.size() == 1 && found.getFirst().contains(key), found::toString);
  }
}
