package dev.mallard.operations.flow.guide;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeDirectory.ChainAddress;
import dev.mallard.operations.family.model.guide.BridgeDirectory.Token;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Joins the chains' token listings into the directory of a bridge. An instance is used once. */
public final class TokenDirectory {
  private static final Map<String, String> ABIS =
      Map.of("outbox", abi("Outbox"), "inbox", abi("Inbox"), "bridge", abi("TokenBridge"));
  private static final String ROUTE_ABI = abi("TokenRoute");
  private static final String GAS_POOL_ABI = abi("GasPool");

  /** The chains, sorted by family, so that the default family's tokens and metadata come first. */
  private final List<Deployment> chains;

  private final Map<RsmId, BridgeDirectory.Chain> described = new HashMap<>();
  private final Map<TokenId, Map<RsmId, LocalToken>> forms = new LinkedHashMap<>();
  private boolean isComplete = true;

  private TokenDirectory(List<Deployment> chains) {
    this.chains =
        chains.stream()
            .sorted(Comparator.comparingInt(chain -> Families.all().indexOf(chain.family())))
            .toList();
  }

  /** Reads the TokenBridge's tokens, and the listed routes and gas pools. */
  static BridgeDirectory readWithRoutes(List<Deployment> chains) {
    var listed =
        CompletableFuture.supplyAsync(
            () -> RouteDirectory.read(chains), Thread::startVirtualThread);
    BridgeDirectory tokens = read(chains);
    RouteDirectory routes = listed.join();
    Map<String, String> abis = new HashMap<>(tokens.abis());
    if (chains.stream().anyMatch(chain -> !chain.routes().isEmpty())) {
      abis.put("route", ROUTE_ABI);
    }
    if (chains.stream().anyMatch(chain -> !chain.gasPools().isEmpty())) {
      abis.put("gasPool", GAS_POOL_ABI);
    }
    return new BridgeDirectory(
        tokens.chains(),
        tokens.tokens(),
        tokens.isComplete() && routes.failures().isEmpty(),
        abis,
        routes.describeRoutes(),
        routes.gasPools());
  }

  static BridgeDirectory read(List<Deployment> chains) {
    TokenDirectory all = new TokenDirectory(chains);
    all.add(chain -> chain.tokenBridge().listTokens());
    all.forms.keySet().removeIf(token -> !all.described.containsKey(token.chain()));
    all.add(chain -> chain.tokenBridge().listForms(all.missingOn(chain.id())));
    List<Token> tokens = new ArrayList<>();
    all.forms.forEach((id, places) -> all.join(id, places).ifPresent(tokens::add));
    return new BridgeDirectory(
        chains.stream()
            .map(chain -> named(Objects.requireNonNull(all.described.get(chain.id())), tokens))
            .toList(),
        tokens,
        all.isComplete,
        ABIS);
  }

  /** Reads all chains concurrently, and adds their listings once all have ended. */
  private void add(Function<Deployment, TokenListing> reader) {
    List<CompletableFuture<TokenListing>> reads =
        chains.stream()
            .map(chain ->
                CompletableFuture.supplyAsync(
                    () -> reader.apply(chain), Thread::startVirtualThread))
            .toList();
    for (TokenListing listing : reads.stream().map(CompletableFuture::join).toList()) {
      RsmId chain = listing.chain().id();
      described.put(chain, listing.chain());
      listing
          .tokens()
          .forEach(
              token -> forms.computeIfAbsent(token.id(), _ -> new HashMap<>()).put(chain, token));
      isComplete &= listing.isComplete();
    }
  }

  private Map<TokenId, TokenMetadata> missingOn(RsmId chain) {
    Map<TokenId, TokenMetadata> missing = new HashMap<>();
    forms.forEach((id, places) -> {
      if (!places.containsKey(chain)) {
        LocalToken original = places.get(id.chain());
        missing.put(id, original == null ? TokenMetadata.UNKNOWN : original.metadata());
      }
    });
    return missing;
  }

  /**
   * Joins an original token and its wrapped tokens on all chains into one entry of the directory.
   * The origin chain's metadata takes precedence, unless it has none, as for a destroyed asset. A
   * token that exists on no chain with numbered assets, such as Algorand, is left out if its
   * decimals are unknown, or if it has neither a symbol nor a wrapped token.
   */
  private Optional<Token> join(TokenId id, Map<RsmId, LocalToken> places) {
    Map<Deployment, LocalToken> ordered = new LinkedHashMap<>();
    chains.stream()
        .filter(chain -> places.containsKey(chain.id()))
        .sorted(Comparator.comparing(chain -> !chain.id().equals(id.chain())))
        .forEachOrdered(chain -> ordered.put(chain, places.get(chain.id())));
    TokenMetadata known =
        ordered.values().stream()
            .map(LocalToken::unscaled)
            .reduce(TokenMetadata.UNKNOWN, TokenMetadata::or);
    int decimals = known.decimals().orElse(0);
    List<ChainAddress> at = new ArrayList<>();
    List<BridgeDirectory.Asset> assets = new ArrayList<>();
    ordered.forEach((chain, form) ->
        chain
            .family()
            .traits()
            .forNode()
            .assetId(form.address())
            .ifPresentOrElse(
                asset ->
                    assets.add(
                        new BridgeDirectory.Asset(
                            chain.id(), asset, form.metadata().decimals().orElse(decimals))),
                () -> at.add(new ChainAddress(chain.id(), form.address()))));
    return assets.isEmpty()
            && (known.decimals().isEmpty() || (known.symbol().isEmpty() && at.size() == 1))
        ? Optional.empty()
        : Optional.of(
            new Token(
                known.symbol(),
                known.name(),
                decimals,
                new ChainAddress(id.chain(), id.address()),
                at,
                assets));
  }

  /**
   * Completes the name and symbol of a chain's native token from its wrapped token or, failing
   * that, with a placeholder.
   */
  public static BridgeDirectory.Chain named(BridgeDirectory.Chain chain, List<Token> tokens) {
    BridgeDirectory.Currency given = chain.nativeToken();
    TokenMetadata declared =
        new TokenMetadata(given.name(), given.symbol(), OptionalInt.of(given.decimals()));
    TokenMetadata currency =
        tokens.stream()
            .filter(token -> token.home().equals(new ChainAddress(chain.id(), BridgeAddress.ZERO)))
            .map(token -> new TokenMetadata(token.name(), token.symbol(), declared.decimals()))
            .reduce(declared, TokenMetadata::or)
            .or(declared.orPlaceholder(chain.id()));
    return chain.withNativeToken(
        new BridgeDirectory.Currency(currency.symbol(), currency.name(), given.decimals()));
  }

  private static String abi(String contract) {
    String name = "/dev/mallard/contracts/" + contract + ".abi";
    try (InputStream in = TokenDirectory.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("the build lacks " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException("the jar with " + name + " cannot be read", e);
    }
  }
}
