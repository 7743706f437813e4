package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.family.token.RateLimit;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/** Lists a bridge's tokens as its chains have registered them, for use by CLI commands. */
public final class TokenCatalog implements AutoCloseable {
  private final List<DeployedChain> chains = new ArrayList<>();

  /**
   * An original token with its wrapped tokens.
   *
   * @param address the token's address on the origin chain; zero for the native token
   * @param reported the metadata that the original token reports
   * @param isRegistered whether the origin chain's TokenBridge has registered the token, so that it
   *     can be sent
   */
  public record Entry(
      ChainFile origin,
      BridgeAddress address,
      TokenMetadata reported,
      boolean isRegistered,
      List<Wrapped> wrapped) {
    public Entry {
      wrapped = List.copyOf(wrapped);
    }

    /** Returns the original token's metadata, with missing values taken from its wrapped tokens. */
    public TokenMetadata metadata() {
      return wrapped.stream().map(Wrapped::metadata).reduce(reported, TokenMetadata::or);
    }

    /** Returns the token's address on the given chain, or empty if it does not exist there. */
    public Optional<BridgeAddress> at(RsmId chain) {
      return chain.equals(origin.id())
          ? Optional.of(address)
          : wrapped.stream()
              .filter(token -> token.chain().id().equals(chain))
              .map(Wrapped::address)
              .findFirst();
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
      for (Wrapped token : wrapped) {
        String subject = "the wrapped token on chain " + token.chain().id() + " has ";
        reported
            .mismatch(token.metadata(), "the original")
            .or(() -> token.metadata().missing().stream().findFirst().map(value -> "no " + value))
            .ifPresent(difference -> warnings.add(subject + difference));
      }
      return warnings;
    }
  }

  /**
   * A wrapped token on one chain.
   *
   * @param limit the rate limit on transfers to this chain
   * @param returnLimit the rate limit on transfers from this chain back to the origin chain
   */
  public record Wrapped(
      ChainFile chain,
      BridgeAddress address,
      TokenMetadata metadata,
      Optional<RateLimit> limit,
      Optional<RateLimit> returnLimit) {}

  private TokenCatalog() {}

  /** Connects to each chain. */
  public static TokenCatalog open(List<ChainFile> files) throws IOException {
    TokenCatalog catalog = new TokenCatalog();
    try {
      for (ChainFile file : files) {
        catalog.chains.add(DeployedChain.connect(file));
      }
      return catalog;
    } catch (IOException unreachable) {
      catalog.close();
      throw unreachable;
    }
  }

  /**
   * Returns each chain's native token, the tokens in its chain file, and the tokens that its
   * TokenBridge has logged as registered.
   */
  public List<Entry> all() throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (DeployedChain origin : chains) {
      ChainFile file = origin.file();
      Set<BridgeAddress> tokens = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
      tokens.addAll(file.tokens());
      for (Log log : origin.events(origin.bridge(), TokenBridge.HOMEREGISTERED_EVENT).all()) {
        tokens.add(TokenScan.tokenOf(log));
      }
      for (BridgeAddress token : tokens) {
        entries.add(entry(origin, token));
      }
    }
    return entries;
  }

  /**
   * Returns the registered tokens with the given symbol, ignoring case. Several tokens may share a
   * symbol.
   */
  public List<Entry> withSymbol(String symbol) throws IOException {
    return all().stream()
        .filter(entry -> entry.isRegistered() && entry.metadata().symbol().equalsIgnoreCase(symbol))
        .toList();
  }

  /**
   * Returns the registered tokens whose original or wrapped token has the given address on any
   * chain. It reads no logs.
   */
  public List<Entry> withAddress(BridgeAddress address) throws IOException {
    Set<Entry> entries = new LinkedHashSet<>();
    for (DeployedChain chain : chains) {
      var home = callView(chain.bridge().homeOf(address.toHex()));
      for (DeployedChain origin : chains) {
        if (origin.number().equals(home.component1())
            && callView(origin.bridge().isHome(home.component2()))) {
          entries.add(entry(origin, BridgeAddress.fromHex(home.component2())));
        }
      }
    }
    return List.copyOf(entries);
  }

  private Entry entry(DeployedChain origin, BridgeAddress token) throws IOException {
    List<Wrapped> wrapped = new ArrayList<>();
    for (DeployedChain other : chains) {
      Optional<BridgeAddress> address = other.wrapped(origin.number(), token);
      if (address.isPresent()) {
        wrapped.add(
            new Wrapped(
                other.file(),
                address.get(),
                Erc20Metadata.read(other, address.get()),
                other.limit(address.get(), origin.number()),
                origin.limit(token, other.number())));
      }
    }
    return new Entry(
        origin.file(),
        token,
        Erc20Metadata.read(origin, token),
        callView(origin.bridge().isHome(token.toHex())),
        wrapped);
  }

  @Override
  public void close() {
    chains.forEach(DeployedChain::close);
  }
}
