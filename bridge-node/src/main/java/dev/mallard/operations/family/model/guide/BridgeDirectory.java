package dev.mallard.operations.family.model.guide;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The contracts and tokens of a bridge. The components of the nested records are JSON fields of
 * {@code /v1/deployment}.
 *
 * @param isComplete false if a request to a chain failed or a chain's logs are still being read, so
 *     that tokens may be missing
 * @param abis the contracts' ABIs as JSON, under the keys outbox, inbox and bridge, and route and
 *     gasPool if a chain lists one
 */
public record BridgeDirectory(
    List<Chain> chains,
    List<Token> tokens,
    boolean isComplete,
    Map<String, String> abis,
    List<Route> routes,
    List<GasPool> gasPools) {
  public BridgeDirectory {
    chains = List.copyOf(chains);
    tokens = List.copyOf(tokens);
    abis = Map.copyOf(abis);
    routes = List.copyOf(routes);
    gasPools = List.copyOf(gasPools);
  }

  /**
   * Returns a copy that also has the tokens and routes of an earlier directory, if this one is
   * incomplete. A client can send a wrapped token back to its origin chain only if the directory
   * lists it, and that must stay possible while the origin chain is unreachable.
   */
  public BridgeDirectory completedBy(BridgeDirectory earlier) {
    if (isComplete) {
      return this;
    }
    Map<ChainAddress, Token> known = new LinkedHashMap<>();
    for (Token token : Stream.concat(earlier.tokens.stream(), tokens.stream()).toList()) {
      known.merge(token.home(), token, (old, now) -> now.at().size() > old.at().size() ? now : old);
    }
    return new BridgeDirectory(
        chains,
        List.copyOf(known.values()),
        /* isComplete= */ false,
        abis,
        links(routes) < links(earlier.routes) ? earlier.routes : routes,
        gasPools);
  }

  private static int links(List<Route> routes) {
    return routes.stream()
        .flatMap(route -> route.at().stream())
        .mapToInt(end -> end.destinations().size())
        .sum();
  }

  /** Creates a directory without routes or gas pools. */
  public BridgeDirectory(
      List<Chain> chains, List<Token> tokens, boolean isComplete, Map<String, String> abis) {
    this(chains, tokens, isComplete, abis, List.of(), List.of());
  }

  /**
   * A chain and the addresses of its contracts. The URLs are public endpoints.
   *
   * @param bridge the TokenBridge; zero unless it is an EVM contract
   * @param display empty if the chain writes addresses in hex
   */
  public record Chain(
      RsmId id,
      String name,
      String rpc,
      BridgeAddress outbox,
      BridgeAddress inbox,
      BridgeAddress registry,
      BridgeAddress bridge,
      Currency nativeToken,
      Optional<String> explorer,
      Optional<BridgeAddress> gateway,
      String family,
      Optional<Contracts> display,
      Optional<String> genesisHash,
      Optional<String> genesisId) {
    public Chain withNativeToken(Currency currency) {
      return new Chain(
          id,
          name,
          rpc,
          outbox,
          inbox,
          registry,
          bridge,
          currency,
          explorer,
          gateway,
          family,
          display,
          genesisHash,
          genesisId);
    }
  }

  /** The addresses of a chain's contracts in its own notation. */
  public record Contracts(String outbox, String inbox, String registry, Optional<String> bridge) {}

  /** A chain's native token. */
  public record Currency(String symbol, String name, int decimals) {}

  /**
   * An original token, which may be a chain's native token, with its wrapped tokens.
   *
   * @param home the token's origin chain and its address there, which is zero for a native token
   * @param at the token's address on every EVM chain where it exists, beginning with the origin
   *     chain
   * @param assets its forms on other chains. Released clients would send to any chain in {@code at}
   *     as to an EVM chain
   */
  public record Token(
      String symbol,
      String name,
      int decimals,
      ChainAddress home,
      List<ChainAddress> at,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Asset> assets) {
    public Token {
      at = List.copyOf(at);
      assets = List.copyOf(assets);
    }

    public Token(
        String symbol, String name, int decimals, ChainAddress home, List<ChainAddress> at) {
      this(symbol, name, decimals, home, at, List.of());
    }

    public boolean existsOn(RsmId chain) {
      return at.stream().anyMatch(place -> place.chain().equals(chain))
          || assets.stream().anyMatch(asset -> asset.chain().equals(chain));
    }
  }

  /** A token on a chain that numbers its assets. The native token's id is 0. */
  public record Asset(RsmId chain, String id, int decimals) {}

  /**
   * A token route: the contracts, one on each chain, with which an issuer moves its own token. The
   * issuer has chosen the symbol and the name.
   */
  public record Route(String symbol, String name, List<RouteEnd> at) {}

  /**
   * A token route's contract on one chain.
   *
   * @param token zero for the native token
   * @param destinations the chains whose route contract and this contract name each other as
   *     counterparts
   * @param closed those destinations to which this contract takes no new transfer
   */
  public record RouteEnd(
      RsmId chain,
      BridgeAddress address,
      BridgeAddress token,
      int decimals,
      String mode,
      boolean needsApproval,
      BridgeAddress issuer,
      Optional<BridgeAddress> guardian,
      Optional<BridgeAddress> verifier,
      List<RsmId> destinations,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RsmId> closed) {}

  /** A gas pool, with the chains whose native token it can sell. */
  public record GasPool(
      RsmId chain, BridgeAddress address, BridgeAddress sponsor, List<RsmId> destinations) {}

  /** An address on a chain. */
  public record ChainAddress(RsmId chain, BridgeAddress address) {}
}
