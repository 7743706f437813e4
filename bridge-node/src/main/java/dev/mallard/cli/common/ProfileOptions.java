package dev.mallard.cli.common;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that override the automatically detected properties of an EVM chain such as its
 * finality rule.
 */
public final class ProfileOptions extends CommandSupport {
  @Option(
      names = "--finality",
      paramLabel = "RULE",
      description =
          "Which block is final: 'node', the one that the chain node tags as finalized, or"
              + " 'instant', the newest (only for consensus without reorgs). Default: detected, or"
              + " the command fails.")
  private @Nullable String finality;

  @Option(
      names = "--profile",
      paramLabel = "KEY=VALUE",
      description = "Override a setting that `mallard probe` shows; may be repeated.")
  private Map<String, String> settings = new HashMap<>();

  /** Returns the overrides by name. */
  public Map<String, String> settings() {
    Map<String, String> values = new LinkedHashMap<>(settings);
    if (finality != null) {
      require(
          !values.containsKey("finality"), "give --finality or --profile finality=..., not both");
      values.put("finality", finality);
    }
    return values;
  }
}
