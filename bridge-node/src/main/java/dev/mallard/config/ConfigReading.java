package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;

/** The result of reading and validating a configuration. */
public sealed interface ConfigReading {
  /**
   * A configuration that passed all checks.
   *
   * @param warnings warnings about deprecated or ignored settings, which never contain secrets
   */
  record Sound(NodeConfig config, List<String> warnings) implements ConfigReading {
    public Sound {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * A configuration that cannot be used.
   *
   * @param mistakes all configuration errors, at least one; they never contain secrets
   */
  record Unsound(List<Mistake> mistakes) implements ConfigReading {
    public Unsound {
      mistakes = List.copyOf(mistakes);
    }
  }
}
