package dev.mallard.config;

import dev.mallard.chain.spi.ConnectorProvider;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tomlj.TomlArray;

/**
 * The settings of a configuration that only a restart can change. Their values may be secret, so
 * this class shows only keys.
 */
public final class FixedSettings {
  /** The common keys that a reload applies. It also applies all {@code [[remote]]} tables. */
  private static final Set<String> RELOADABLE =
      Set.of(
          ConfigKey.IDENTITY_SIGNER,
          ConfigKey.IDENTITY_SIGNER_CA_FILE,
          ConfigKey.CHAIN_RPC_CA_FILE,
          ConfigKey.API_TOKEN_FILE,
          ConfigKey.API_ALLOWED_ORIGINS,
          ConfigKey.API_CHAIN_FILES,
          ConfigKey.HTTP_PROXY,
          ConfigKey.HTTP_HEADERS_FILE,
          ConfigKey.ROUTINE_RELEASE_BUDGET,
          ConfigKey.ROUTINE_PRICE_BUDGET,
          ConfigKey.ROUTINE_PRICE_FEED,
          ConfigKey.ROUTINE_FEED_AGE_SECONDS_MAX);

  private final Map<String, Object> values = new HashMap<>();

  FixedSettings(Map<String, Setting> settings, Collection<ConnectorProvider> families) {
    Set<String> reloadable = new HashSet<>(RELOADABLE);
    for (ConnectorProvider family : families) {
      family.reloadableKeys().forEach(key -> reloadable.add(ConfigKey.CHAIN + "." + key));
    }
    settings.forEach((key, setting) -> {
      if (!reloadable.contains(key)) {
        values.put(
            key, setting.value() instanceof TomlArray list ? list.toList() : setting.value());
      }
    });
  }

  /** Returns the keys that another configuration adds, removes or changes, in order. */
  public List<String> changedIn(FixedSettings other) {
    return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(values.get(key), other.values.get(key)))
        .sorted()
        .toList();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FixedSettings settings && values.equals(settings.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }
}
