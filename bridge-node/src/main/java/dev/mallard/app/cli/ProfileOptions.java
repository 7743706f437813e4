package dev.mallard.app.cli;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that override settings in a {@link ChainProfile}, the automatically detected
 * properties of an EVM chain such as its finality rule.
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

  /**
   * Returns {@code base} with the command-line overrides applied. An invalid override is a usage
   * error.
   */
  public ChainProfile applyTo(ChainProfile base) {
    Map<ProfileKey, String> values = new HashMap<>(base.settings());
    settings.forEach((name, value) -> values.put(key(name), value));
    if (finality != null) {
      require(
          !settings.containsKey(ProfileKey.FINALITY.toString()),
          "give --finality or --profile finality=..., not both");
      values.put(ProfileKey.FINALITY, finality);
    }
    return ChainProfile.read(
        key -> Optional.ofNullable(values.get(key)),
        (key, remedy) -> {
          throw usageError(key + " '" + values.get(key) + "': " + remedy);
        });
  }

  private ProfileKey key(String name) {
    return ProfileKey.find(name)
        .orElseThrow(() ->
            usageError("--profile '" + name + "' is not one of " + List.of(ProfileKey.values())));
  }
}
