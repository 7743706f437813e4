package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which log configuration is in effect after Logback has initialized itself: Mallard's
 * default, or an operator's file.
 */
@Isolated
final class LogConfiguratorTest {
  private final LoggerContext loggers = new LoggerContext();
  private final Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);

  @ParameterizedTest
  @CsvSource({"INFO, INFO", "' error ', ERROR", "'', WARN", "verbose, DEBUG"})
  void theLevelAppliesOnlyToMallardsLoggers(String value, String expected) throws Exception {
    loggers.putProperty("MALLARD_LOG_LEVEL", value);
    startWith("logback.xml");

    assertEquals(expected, loggers.getLogger(Mallard.class).getEffectiveLevel().toString());
    assertEquals(Level.WARN, root.getLevel());
    assertNotNull(root.getAppender("STDERR"));
  }

  @Test
  void anOperatorsFileReplacesTheDefaults(@TempDir Path folder) throws Exception {
    String xml = "<configuration><root level='TRACE'/></configuration>";
    startWith(Files.writeString(folder.resolve("logback.xml"), xml).toString());

    assertEquals(Level.TRACE, loggers.getLogger(Mallard.class).getEffectiveLevel());
    assertNull(root.getAppender("STDERR"));
  }

  private void startWith(String file) throws Exception {
    Properties before = (Properties) System.getProperties().clone();
    System.setProperty(ClassicConstants.CONFIG_FILE_PROPERTY, file);
    try {
      new ContextInitializer(loggers).autoConfig();
    } finally {
      System.setProperties(before);
    }
  }
}
