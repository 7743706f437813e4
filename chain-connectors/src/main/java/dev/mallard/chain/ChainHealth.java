package dev.mallard.chain;

import java.util.List;

/**
 * A connector's view of its chain's health, for status pages.
 *
 * @param endpoints one row for each RPC URL, with credentials removed
 * @param suspectReads the number of inconsistent reads since the node started ([OUT-2])
 */
public record ChainHealth(List<Endpoint> endpoints, long suspectReads) {
  public ChainHealth {
    endpoints = List.copyOf(endpoints);
  }

  /**
   * The health of one RPC URL.
   *
   * @param lastError the last call's error message; empty if that call succeeded
   */
  public record Endpoint(String url, boolean active, long failures, String lastError) {}
}
