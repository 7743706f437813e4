package dev.mallard.config;

import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.chain.spi.ConnectorProvider;
import dev.mallard.stake.RsmId;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the common keys of the {@code [chain]} table, which describes the node's local chain. The
 * {@link ConnectorProvider} for the chain's family (its type, such as {@code evm}) reads the
 * remaining keys.
 */
record ChainReader(TomlFields fields, Map<String, ConnectorProvider> families) {
  /** The default interval at which the chain is polled. */
  static final int POLL_MILLIS = 1_000;

  static final int HEAD_AGE_SECONDS_MAX = 60;
  static final String FAMILIES = "chain families";

  /** Returns the chain's configuration, or empty if a configuration error prevents building it. */
  Optional<NodeConfig.Chain> read() {
    Optional<RsmId> id = fields.number(ConfigKey.CHAIN_ID, 1, Long.MAX_VALUE).map(RsmId::new);
    int pollMillis = fields.integer(ConfigKey.CHAIN_POLL_MILLIS, 50, 60_000, POLL_MILLIS);
    int headAgeSecondsMax =
        fields.integer(ConfigKey.CHAIN_HEAD_AGE_SECONDS_MAX, 2, 86_400, HEAD_AGE_SECONDS_MAX);
    if (headAgeSecondsMax * 1_000L <= pollMillis) {
      fields.note(
          ConfigKey.CHAIN_HEAD_AGE_SECONDS_MAX,
          "make it longer than chain.poll-millis, "
              + pollMillis
              + " ms: otherwise the node is unhealthy between two polls");
    }
    Optional<CaFile> rpcCa = fields.caFile(ConfigKey.CHAIN_RPC_CA_FILE);
    Optional<ConfiguredChain> configured = provider().flatMap(this::configure);
    return id.isPresent() && configured.isPresent()
        ? Optional.of(
            new NodeConfig.Chain(id.get(), configured.get(), pollMillis, headAgeSecondsMax, rpcCa))
        : Optional.empty();
  }

  private Optional<ConnectorProvider> provider() {
    String inferred =
        fields.has("chain.abci-urls")
            ? "cometbft"
            : fields.has(ConfigKey.CHAIN_LEDGER) ? "ledger" : "evm";
    Object family = fields.value(ConfigKey.CHAIN_FAMILY).orElse(inferred);
    if (!families.containsKey(family.toString())) {
      fields.note(
          ConfigKey.CHAIN_FAMILY,
          "correct it, or put its jar into plugins/; "
              + Plugins.installed(FAMILIES, families.keySet()));
    }
    return Optional.ofNullable(families.get(family.toString()));
  }

  private Optional<ConfiguredChain> configure(ConnectorProvider provider) {
    TomlFields chain = fields.section(ConfigKey.CHAIN);
    families.values().stream()
        .flatMap(other -> other.keys().stream())
        .filter(key -> chain.has(key) && !provider.keys().contains(key))
        .distinct()
        .sorted()
        .forEach(key -> chain.note(key, provider.foreignKeyRemedy()));
    try {
      Optional<ConfiguredChain> configured = provider.configure(chain);
      if (configured.isEmpty() && !fields.hasErrors()) {
        fields.note(
            ConfigKey.CHAIN_FAMILY, "its plug-in rejected the settings without giving a reason");
      }
      return configured;
    } catch (RuntimeException | LinkageError broken) {
      // Omit the exception's message, because it may quote a secret.
      String type = broken.getClass().getName();
      fields.note(
          ConfigKey.CHAIN_FAMILY, "its plug-in failed to read the settings and threw " + type);
      return Optional.empty();
    }
  }
}
