package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;

/** What came of reading a configuration. */
public sealed interface ConfigReading {
  /**
   * Every check passed.
   *
   * @param warnings about deprecated or ignored settings; no secret is in any
   */
  record Sound(NodeConfig config, List<String> warnings) implements ConfigReading {
    public Sound {
      warnings = List.copyOf(warnings);
    }
  }

  /**
   * It cannot be used.
   *
   * @param mistakes all of them, at least one; no secret is in any
   */
  record Unsound(List<Mistake> mistakes) implements ConfigReading {
    public Unsound {
      mistakes = List.copyOf(mistakes);
    }
  }
}
