package dev.mallard.chain.cometbft;

import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * The light client's sources and root of trust.
 *
 * @param cometUrls the CometBFT RPC URLs of any nodes of the chain; they need not be trusted
 * @param trustedBlock the block that the operator trusts, from which verification starts
 * @param trustingPeriod how long a verified block may be used to verify newer blocks; must be
 *     shorter than the chain's unbonding period
 */
public record LightClientOptions(
    List<URI> cometUrls, TrustedBlock trustedBlock, Duration trustingPeriod) {
  public LightClientOptions {
    cometUrls = List.copyOf(cometUrls);
    if (cometUrls.isEmpty() || !trustingPeriod.isPositive()) {
      throw new IllegalArgumentException(
          "the light client needs at least one RPC URL and a positive trusting period");
    }
  }
}
