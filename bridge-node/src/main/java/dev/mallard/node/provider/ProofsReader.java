package dev.mallard.node.provider;

import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.cometbft.TrustedBlock;
import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.config.input.Urls;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the light client settings, which determine how a chain's finalized blocks are proven. */
record ProofsReader(ChainSettings fields) {
  static final String COMET_URLS = "comet-urls";
  static final String ABCI_URLS = "abci-urls";
  static final String TRUSTED_BLOCK = "trusted-block";
  static final String TRUSTING_DAYS = "trusting-days";

  private static final int TRUSTING_DAYS_DEFAULT = 14;
  private static final int TRUSTING_DAYS_MAX = 365;
  static final String NODE = "node";
  static final String INSTANT = "instant";
  private static final String VERIFIED = "verified";

  /**
   * Returns an EVM chain's light client options, or empty if the chain's own node is trusted or the
   * settings are invalid.
   */
  Optional<LightClientOptions> read() {
    int trustingDays = trustingDays();
    Optional<String> finality = finality();
    if (finality.filter(word -> !word.equals(VERIFIED)).isPresent()) {
      reportUnusedKey(COMET_URLS);
      reportUnusedKey(TRUSTED_BLOCK);
    }
    return finality.equals(Optional.of(VERIFIED))
        ? proofs(COMET_URLS, trustingDays)
        : Optional.empty();
  }

  /**
   * Returns the light client options of an ABCI chain, where every read is proven, or empty if the
   * settings are invalid.
   */
  Optional<LightClientOptions> readAbci() {
    return proofs(ABCI_URLS, trustingDays());
  }

  private int trustingDays() {
    return fields.integer(TRUSTING_DAYS, 1, TRUSTING_DAYS_MAX, TRUSTING_DAYS_DEFAULT);
  }

  private Optional<LightClientOptions> proofs(String urlsKey, int trustingDays) {
    Optional<List<URI>> urls = fields.urls(urlsKey, Urls.HTTP);
    Optional<TrustedBlock> trusted =
        fields.text(
            TRUSTED_BLOCK,
            "write \"height:hash\" of a recent block: latest_block_height and latest_block_hash of"
                + " /status, from a CometBFT node that you trust",
            TrustedBlock::parse);
    return urls.isPresent() && trusted.isPresent()
        ? Optional.of(
            new LightClientOptions(urls.get(), trusted.get(), Duration.ofDays(trustingDays)))
        : Optional.empty();
  }

  private Optional<String> finality() {
    return fields.has("finality")
        ? fields.text(
            "finality",
            "write \"instant\", \"node\" or \"verified\"",
            text -> Optional.of(text).filter(Set.of(NODE, INSTANT, VERIFIED)::contains))
        : Optional.of(NODE);
  }

  private void reportUnusedKey(String key) {
    if (fields.has(key)) {
      fields.note(
          key,
          "set chain.finality to \"verified\", or remove this key: it has no effect otherwise");
    }
  }
}
