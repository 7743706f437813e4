package dev.mallard.config;

import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.cometbft.TrustedBlock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads how final blocks are proven. */
final class ProofsReader {
  static final int TRUSTING_DAYS = 14;

  private static final int TRUSTING_DAYS_MAX = 365;
  static final String NODE = "node";
  static final String INSTANT = "instant";
  private static final String VERIFIED = "verified";

  private final ConfigFields fields;

  ProofsReader(ConfigFields fields) {
    this.fields = fields;
  }

  /** Empty if the chain's own node is trusted, or after a mistake. */
  Optional<LightClientOptions> read() {
    int trustingDays = trustingDays();
    Optional<String> finality = finality();
    if (finality.filter(word -> !word.equals(VERIFIED)).isPresent()) {
      noteUseless(ConfigKey.CHAIN_COMET_URLS);
      noteUseless(ConfigKey.CHAIN_TRUSTED_BLOCK);
    }
    return finality.equals(Optional.of(VERIFIED))
        ? proofs(ConfigKey.CHAIN_COMET_URLS, trustingDays)
        : Optional.empty();
  }

  /** Of a chain where everything is proven; empty after a mistake. */
  Optional<LightClientOptions> readAbci() {
    return proofs(ConfigKey.CHAIN_ABCI_URLS, trustingDays());
  }

  private int trustingDays() {
    return fields.integer(ConfigKey.CHAIN_TRUSTING_DAYS, 1, TRUSTING_DAYS_MAX, TRUSTING_DAYS);
  }

  private Optional<LightClientOptions> proofs(ConfigKey urlsKey, int trustingDays) {
    Optional<List<URI>> urls = fields.urls(urlsKey, Set.of("http", "https"));
    Optional<TrustedBlock> trusted =
        fields.text(
            ConfigKey.CHAIN_TRUSTED_BLOCK,
            "write \"height:hash\" of a recent block: latest_block_height and latest_block_hash of /status,"
                + " asked of a CometBFT node that you trust",
            TrustedBlock::parse);
    return urls.isPresent() && trusted.isPresent()
        ? Optional.of(
            new LightClientOptions(urls.get(), trusted.get(), Duration.ofDays(trustingDays)))
        : Optional.empty();
  }

  private Optional<String> finality() {
    return fields.has(ConfigKey.CHAIN_FINALITY)
        ? fields.text(
            ConfigKey.CHAIN_FINALITY,
            "write \"instant\", \"node\" or \"verified\"",
            text -> Optional.of(text).filter(Set.of(NODE, INSTANT, VERIFIED)::contains))
        : Optional.of(NODE);
  }

  private void noteUseless(ConfigKey key) {
    if (fields.has(key)) {
      fields.note(
          key, "set chain.finality to \"verified\", or remove this key: it proves nothing alone");
    }
  }
}
