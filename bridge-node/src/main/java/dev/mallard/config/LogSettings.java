package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;
import java.util.Locale;

/**
 * Validates the environment variables for logging. They are not configuration keys: {@code
 * LogConfigurator} reads them directly.
 */
final class LogSettings {
  private static final String PREFIX = "MALLARD_LOG_";
  private static final String FORMAT = PREFIX + "FORMAT";
  private static final String LEVEL = PREFIX + "LEVEL";

  private LogSettings() {}

  /**
   * Validates one environment variable if its name starts with {@code MALLARD_LOG_}. An invalid log
   * format is an error. An invalid level or an unknown name causes only a warning, so that a setup
   * that worked with earlier releases still starts.
   */
  static void check(String name, String value, List<Mistake> errors, List<String> warnings) {
    String normalized = value.strip().toLowerCase(Locale.ROOT);
    if (name.equals(FORMAT)) {
      if (!normalized.matches("|text|json")) {
        errors.add(new Mistake(name, '"' + value + '"', "write text or json"));
      }
    } else if (name.equals(LEVEL)) {
      if (!normalized.matches("all|trace|debug|info|warn|error|off")) {
        warnings.add(name + " is not one of TRACE, DEBUG, INFO, WARN, ERROR and OFF");
      }
    } else if (name.startsWith(PREFIX)) {
      warnings.add(
          name
              + " is ignored; did you mean "
              + NearestKey.nearest(name, List.of(FORMAT, LEVEL))
              + "?");
    }
  }
}
