package dev.mallard.chain.evm;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a connector for one EVM chain.
 *
 * @param chain the chain id, which every endpoint must report
 * @param rpcUrls http or https URLs, in order of preference; user info is sent as basic
 *     authentication
 * @param webSocketUrl a ws or wss URL for new-head notifications; the connector also works without
 *     one
 * @param registry the StakeRegistry, which lists the chain's validators and holds their bonds
 * @param tokenBridge the TokenBridge, if known; its delayed payouts are reported along with the
 *     Inbox's events
 * @param deploymentBlock the block in which the Outbox was deployed; 0 to search for it
 * @param headAgeMax the age of the newest block above which the connector looks for a more
 *     up-to-date endpoint
 * @param routes the token routes whose payouts are reported and released like the TokenBridge's
 */
public record EvmOptions(
    RsmId chain,
    List<URI> rpcUrls,
    Optional<URI> webSocketUrl,
    BridgeAddress outbox,
    BridgeAddress inbox,
    BridgeAddress registry,
    Optional<BridgeAddress> tokenBridge,
    long deploymentBlock,
    Duration headAgeMax,
    RpcLimits limits,
    FeeOptions fees,
    List<BridgeAddress> routes) {

  /** The maximum number of RPC URLs of one chain. */
  public static final int RPC_URLS_MAX = 16;

  /** Creates options without token routes. */
  public EvmOptions(
      RsmId chain,
      List<URI> rpcUrls,
      Optional<URI> webSocketUrl,
      BridgeAddress outbox,
      BridgeAddress inbox,
      BridgeAddress registry,
      Optional<BridgeAddress> tokenBridge,
      long deploymentBlock,
      Duration headAgeMax,
      RpcLimits limits,
      FeeOptions fees) {
    this(
        chain,
        rpcUrls,
        webSocketUrl,
        outbox,
        inbox,
        registry,
        tokenBridge,
        deploymentBlock,
        headAgeMax,
        limits,
        fees,
        List.of());
  }

  public EvmOptions {
    rpcUrls = List.copyOf(rpcUrls);
    // The connector tells logs apart by the contract that emitted them, so each address must appear
    // only once among the Inbox, the TokenBridge and the routes.
    routes =
        routes.stream()
            .distinct()
            .filter(route -> !route.equals(inbox) && !tokenBridge.equals(Optional.of(route)))
            .toList();
    if (rpcUrls.isEmpty() || rpcUrls.size() > RPC_URLS_MAX) {
      throw new IllegalArgumentException(
          "a chain has 1.." + RPC_URLS_MAX + " RPC URLs, got " + rpcUrls.size());
    }
    rpcUrls.forEach(url -> requireScheme(url, "http", "https"));
    webSocketUrl.ifPresent(url -> requireScheme(url, "ws", "wss"));
    if (deploymentBlock < 0) {
      throw new IllegalArgumentException("deployment block " + deploymentBlock + " is negative");
    }
  }

  private static void requireScheme(URI url, String plain, String secure) {
    boolean known = plain.equals(url.getScheme()) || secure.equals(url.getScheme());
    if (!known || url.getHost() == null) {
      throw new IllegalArgumentException(
          HttpEndpoint.name(url)
              + " is not a valid "
              + plain
              + ":// or "
              + secure
              + ":// URL with a host");
    }
  }
}
