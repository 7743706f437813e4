package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IndexHistoryKeyTest {
  @TempDir private Path folder;

  private ConfigResult read(String value) throws IOException {
    return new ConfigFolder(folder).with("# history", "history = " + value).read();
  }

  private String error(String value) throws IOException {
    List<String> errors = ConfigFolder.errors(read(value));
    assertEquals(1, errors.size(), errors::toString);
    return errors.getFirst();
  }

  @ParameterizedTest
  @CsvSource({"\"all\", 2147483647", "1000, 1000", "\"5000\", 5000", "1000000000, 1000000000"})
  void allOrANumberIsAccepted(String value, int messages) throws IOException {
    assertEquals(messages, ConfigFolder.validConfig(read(value)).index().history());
  }

  @Test
  void anotherWordIsRefusedWithTheRightOne() throws IOException {
    String error = error("\"All\"");
    assertTrue(error.contains("write \"all\""), error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "999", "1000000001", "4294968296"})
  void aNumberOutOfRangeIsRefused(String value) throws IOException {
    String error = error(value);
    assertTrue(error.contains("index.history") && error.contains("from 1000 to 1000000000"), error);
  }
}
