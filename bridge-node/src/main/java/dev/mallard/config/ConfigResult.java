package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;

/** The result of reading and validating a configuration. */
public sealed interface ConfigResult {
  /**
   * A configuration that passed all checks.
   *
   * @param warnings warnings that do not prevent the node from starting, for example about
   *     deprecated or ignored settings
   */
  record Valid(NodeConfig config, List<String> warnings, FixedSettings fixed)
      implements ConfigResult {
    public Valid {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * A configuration that cannot be used.
   *
   * @param errors the configuration errors found, at least one; the values of keys that may hold
   *     secrets are redacted
   */
  record Invalid(List<Mistake> errors) implements ConfigResult {
    public Invalid {
      errors = List.copyOf(errors);
    }
  }
}
