package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;

/** The result of reading and validating a configuration. */
public sealed interface ConfigResult {
  /**
   * A configuration that passed all checks.
   *
   * @param warnings warnings about deprecated or ignored settings, which never contain secrets
   */
  record Valid(NodeConfig config, List<String> warnings) implements ConfigResult {
    public Valid {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * A configuration that cannot be used.
   *
   * @param errors all configuration errors, at least one; they never contain secrets
   */
  record Invalid(List<Mistake> errors) implements ConfigResult {
    public Invalid {
      errors = List.copyOf(errors);
    }
  }
}
