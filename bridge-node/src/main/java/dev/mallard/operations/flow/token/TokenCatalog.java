package dev.mallard.operations.flow.token;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Lists a bridge's tokens as its chains have registered them. */
public final class TokenCatalog {
  private final List<Deployment> chains;

  /**
   * An original token with its wrapped tokens.
   *
   * @param address the token's address on the origin chain; zero for the native token
   * @param reported the metadata that the original token reports
   * @param isRegistered whether the origin chain's TokenBridge has registered the token, so that it
   *     can be sent
   */
  public record Entry(
      Deployment origin,
      BridgeAddress address,
      TokenMetadata reported,
      boolean isRegistered,
      List<Wrapped> wrapped) {
    public Entry {
      wrapped = List.copyOf(wrapped);
    }

    /** Returns the original token's metadata, with missing values taken from its wrapped tokens. */
    public TokenMetadata metadata() {
      return wrapped.stream()
          .map(form -> form.token().unscaled())
          .reduce(reported, TokenMetadata::or);
    }

    /**
     * Returns whether the token has this symbol. A wrapped token's symbol counts only if it is the
     * original's symbol, shortened to the length that its chain allows.
     */
    private boolean hasSymbol(String symbol) {
      return metadata().symbol().equalsIgnoreCase(symbol)
          || wrapped.stream()
              .anyMatch(form ->
                  form.chain()
                      .family()
                      .traits()
                      .tokenRules()
                      .shorten(metadata())
                      .symbol()
                      .equalsIgnoreCase(symbol));
    }

    public TokenId id() {
      return new TokenId(origin.id(), address);
    }

    /** Returns the token's form on the given chain, or empty if it does not exist there. */
    public Optional<LocalToken> at(RsmId chain) {
      return chain.equals(origin.id())
          ? Optional.of(new LocalToken(id(), address, metadata(), 0))
          : wrapped.stream()
              .filter(token -> token.chain().id().equals(chain))
              .map(Wrapped::token)
              .findFirst();
    }

    /** Returns the original's metadata, with the decimals of its amounts on a chain. */
    public TokenMetadata unitOn(RsmId chain) {
      return metadata().dropDecimals(at(chain).map(LocalToken::droppedDecimals).orElse(0));
    }

    /**
     * Returns warnings about problems that prevent transfers of the token, or could mislead its
     * holders. Only the first metadata problem of each wrapped token is reported.
     */
    public List<String> warnings() {
      List<String> warnings = new ArrayList<>();
      if (!isRegistered || wrapped.isEmpty()) {
        warnings.add(
            (isRegistered ? "it has no wrapped token" : "its origin chain has not registered it")
                + " yet: see `mallard token add`");
      }
      for (Wrapped form : wrapped) {
        String subject = "the wrapped token on " + form.chain().label() + " has ";
        TokenMetadata shown = form.token().unscaled();
        form.chain()
            .family()
            .traits()
            .tokenRules()
            .shorten(reported)
            .mismatch(shown, "the original")
            .or(() -> shown.missing().stream().findFirst().map(value -> "no " + value))
            .ifPresent(difference -> warnings.add(subject + difference));
      }
      return warnings;
    }
  }

  /**
   * A wrapped token on one chain.
   *
   * @param limit the rate limit on transfers to this chain, in this chain's unit
   * @param returnLimit the rate limit on transfers from this chain back to the origin chain, in the
   *     origin chain's unit
   */
  public record Wrapped(
      Deployment chain,
      LocalToken token,
      Optional<RateLimit> limit,
      Optional<RateLimit> returnLimit) {}

  public TokenCatalog(List<? extends Deployment> chains) {
    this.chains = List.copyOf(chains);
  }

  /** Opens each chain. */
  public static TokenCatalog open(Chains chains, List<? extends ChainDescriptor> files)
      throws IOException {
    List<Deployment> opened = new ArrayList<>();
    for (ChainDescriptor file : files) {
      opened.add(chains.open(file));
    }
    return new TokenCatalog(opened);
  }

  /**
   * Like {@link #open}, but leaves out each chain that cannot be opened, and passes on its failure.
   */
  public static TokenCatalog reachable(
      Chains chains, List<ChainDescriptor> files, BiConsumer<RsmId, IOException> onFailure) {
    List<Deployment> opened = new ArrayList<>();
    for (ChainDescriptor file : files) {
      try {
        opened.add(chains.open(file));
      } catch (IOException unreachable) {
        onFailure.accept(file.id(), unreachable);
      }
    }
    return new TokenCatalog(opened);
  }

  public List<Deployment> chains() {
    return chains;
  }

  public Deployment chain(RsmId id) {
    return chains.stream().filter(chain -> chain.id().equals(id)).findFirst().orElseThrow();
  }

  /** Returns the {@link TokenBridgePort#originals} of each chain. */
  public List<Entry> all() throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (Deployment origin : chains) {
      for (BridgeAddress token : origin.tokenBridge().originals()) {
        entries.add(entry(new TokenId(origin.id(), token)));
      }
    }
    return entries;
  }

  /**
   * Returns the registered tokens with the given symbol, ignoring case. Several tokens may share a
   * symbol.
   */
  public List<Entry> withSymbol(String symbol) throws IOException {
    return all().stream().filter(entry -> entry.isRegistered() && entry.hasSymbol(symbol)).toList();
  }

  /**
   * Returns the registered tokens whose original or wrapped token has the given address on any
   * chain. It reads no logs.
   */
  public List<Entry> withAddress(BridgeAddress address) throws IOException {
    Map<TokenId, Entry> entries = new LinkedHashMap<>();
    for (Deployment chain : chains) {
      at(chain.id(), address).ifPresent(entry -> entries.putIfAbsent(entry.id(), entry));
    }
    return List.copyOf(entries.values());
  }

  /** Returns the registered token that has the given address on one chain. */
  public Optional<Entry> at(RsmId chain, BridgeAddress address) throws IOException {
    TokenId id = chain(chain).tokenBridge().originOf(address);
    for (Deployment origin : chains) {
      if (origin.id().equals(id.chain()) && origin.tokenBridge().find(id).isPresent()) {
        return Optional.of(entry(id));
      }
    }
    return Optional.empty();
  }

  /** Reads a token whose origin is one of the catalog's chains. */
  public Entry entry(TokenId id) throws IOException {
    Deployment origin = chain(id.chain());
    List<Wrapped> wrapped = new ArrayList<>();
    for (Deployment other : chains) {
      Optional<LocalToken> token =
          other.id().equals(id.chain()) ? Optional.empty() : other.tokenBridge().find(id);
      if (token.isPresent()) {
        wrapped.add(
            new Wrapped(
                other,
                token.get(),
                other.tokenBridge().limit(token.get().address(), id.chain()),
                origin.tokenBridge().limit(id.address(), other.id())));
      }
    }
    Optional<LocalToken> registered = origin.tokenBridge().find(id);
    TokenMetadata reported =
        registered.isPresent()
            ? registered.get().metadata()
            : origin.tokenBridge().metadata(id.address());
    return new Entry(origin, id.address(), reported, registered.isPresent(), wrapped);
  }
}
