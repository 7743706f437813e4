package dev.mallard.evm.transfer;

import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.ExpiringCache;
import dev.mallard.evm.client.Later;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.client.ReadChain;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.guide.BridgeDirectory.Place;
import dev.mallard.guide.BridgeDirectory.Token;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds where each token of a bridge is, and what it is called. One use. */
public final class TokenList {

  private static final TokenMetadata UNKNOWN = new TokenMetadata("", "", OptionalInt.empty());

  private final List<ReadChain> chains;
  private final ExpiringCache<Place, TokenMetadata> names;
  private final Set<ReadChain> away = ConcurrentHashMap.newKeySet();
  private volatile boolean isComplete = true;

  TokenList(List<ReadChain> chains, ExpiringCache<Place, TokenMetadata> names) {
    this.chains = chains;
    this.names = names;
  }

  /**
   * The tokens of one origin chain that a chain said enough of: the native one, those of its file,
   * and those of its logs.
   */
  List<Token> read(ReadChain home, List<BridgeAddress> logged) {
    Set<BridgeAddress> listed = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
    listed.addAll(home.file().tokens());
    List<Later<Optional<Token>>> asked = new ArrayList<>();
    listed.forEach(address -> asked.add(Later.ask(() -> token(home, address))));
    logged.stream()
        .filter(address -> !listed.contains(address))
        .forEach(address -> asked.add(Later.ask(() -> registered(home, address))));
    List<Token> tokens = new ArrayList<>();
    for (Later<Optional<Token>> token : asked) {
      try {
        token.get().ifPresent(tokens::add);
      } catch (IOException interrupted) {
        isComplete = false;
      }
    }
    return tokens;
  }

  /** Whether every question was answered. */
  boolean isComplete() {
    return isComplete;
  }

  /** Empty if a reorg has undone its registration. */
  private Optional<Token> registered(ReadChain home, BridgeAddress address) {
    boolean isRegistered =
        ask(home, () -> ContractViews.ask(home.contracts().bridge().isHome(address.toHex())))
            .orElse(true);
    return isRegistered ? token(home, address) : Optional.empty();
  }

  private Optional<Token> token(ReadChain home, BridgeAddress address) {
    Place first = new Place(home.file().id(), address);
    List<Place> at = new ArrayList<>(List.of(first));
    TokenMetadata known =
        address.equals(BridgeAddress.ZERO)
            ? NativeToken.declared(home.file())
            : metadata(home, first);
    for (ReadChain other : chains) {
      Optional<BridgeAddress> wrapped =
          other.equals(home)
              ? Optional.empty()
              : ask(other, () -> TokenRoute.bridged(other, home.id(), address)).flatMap(any -> any);
      if (wrapped.isPresent()) {
        at.add(new Place(other.file().id(), wrapped.get()));
        known = known.missing().isEmpty() ? known : known.or(metadata(other, at.getLast()));
      }
    }
    return known.decimals().isEmpty() || (known.symbol().isEmpty() && at.size() == 1)
        ? Optional.empty()
        : Optional.of(
            new Token(known.symbol(), known.name(), known.decimals().getAsInt(), first, at));
  }

  private TokenMetadata metadata(ReadChain chain, Place place) {
    return ask(
            chain,
            () ->
                names.get(
                    place, () -> TokenMetadata.read(chain.file(), chain.chain(), place.address())))
        .orElse(UNKNOWN);
  }

  /** A chain that is offline is not asked again; a token without a name costs only itself. */
  private <T> Optional<T> ask(ReadChain chain, ExpiringCache.Question<T> question) {
    if (away.contains(chain)) {
      return Optional.empty();
    }
    try {
      return Optional.of(question.ask());
    } catch (RefusedException | RuntimeException nameless) {
      return Optional.empty();
    } catch (IOException unanswered) {
      isComplete = false;
      if (chain.isAway()) {
        away.add(chain);
      }
      return Optional.empty();
    }
  }
}
