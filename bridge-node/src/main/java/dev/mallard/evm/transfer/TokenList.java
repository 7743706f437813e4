package dev.mallard.evm.transfer;

import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.ExpiringCache;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.guide.BridgeDirectory.ChainAddress;
import dev.mallard.guide.BridgeDirectory.Token;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the metadata of a bridge's tokens, and their addresses on each chain. An instance is used
 * once.
 */
public final class TokenList {
  private final List<DeployedChain> chains;
  private final ExpiringCache<ChainAddress, TokenMetadata> names;
  private final Set<DeployedChain> unreachable = ConcurrentHashMap.newKeySet();
  private volatile boolean isComplete = true;

  TokenList(List<DeployedChain> chains, ExpiringCache<ChainAddress, TokenMetadata> names) {
    this.chains = chains;
    this.names = names;
  }

  /**
   * Returns the tokens of one origin chain: its native token, the tokens in its chain file, and the
   * tokens in {@code logged}, which were found in its TokenBridge's registration logs. A token is
   * left out if its decimals are unknown, or if it has neither a symbol nor a wrapped token. A
   * token that is known only from the logs is also left out if a reorg has undone its registration.
   */
  List<Token> read(DeployedChain origin, List<BridgeAddress> logged) {
    Set<BridgeAddress> listed = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
    listed.addAll(origin.file().tokens());
    List<IoFuture<Optional<Token>>> pending = new ArrayList<>();
    listed.forEach(address -> pending.add(IoFuture.start(() -> token(origin, address))));
    logged.stream()
        .filter(address -> !listed.contains(address))
        .forEach(address -> pending.add(IoFuture.start(() -> registered(origin, address))));
    return await(pending);
  }

  /** Adds the addresses of those tokens that have none, because another family has listed them. */
  List<Token> complete(List<Token> tokens) {
    return await(
        tokens.stream()
            .map(token ->
                IoFuture.start(() -> Optional.of(token.at().isEmpty() ? located(token) : token)))
            .toList());
  }

  private Token located(Token listed) {
    ChainAddress home = listed.home();
    Token token = listed;
    for (DeployedChain chain : chains) {
      boolean isOrigin = chain.id().equals(home.chain());
      Optional<BridgeAddress> address =
          isOrigin
              ? Optional.of(home.address())
              : tryRead(
                      chain,
                      () -> chain.wrapped(BigInteger.valueOf(home.chain().value()), home.address()))
                  .flatMap(any -> any);
      if (address.isPresent()) {
        ChainAddress place = new ChainAddress(chain.id(), address.get());
        TokenMetadata known =
            address.get().equals(BridgeAddress.ZERO)
                ? NativeToken.declared(chain.file())
                : metadata(chain, place);
        token =
            token.join(
                new Token(
                    known.symbol(),
                    known.name(),
                    known.decimals().orElse(token.decimals()),
                    home,
                    List.of(place)));
      }
    }
    return token;
  }

  private List<Token> await(List<IoFuture<Optional<Token>>> pending) {
    List<Token> tokens = new ArrayList<>();
    for (IoFuture<Optional<Token>> token : pending) {
      try {
        token.get().ifPresent(tokens::add);
      } catch (IOException interrupted) {
        isComplete = false;
      }
    }
    return tokens;
  }

  /**
   * Returns whether every request got a response, so that no token is missing because of an RPC
   * failure.
   */
  boolean isComplete() {
    return isComplete;
  }

  /**
   * Returns a token that was found in the logs, or empty if a reorg has undone its registration.
   */
  private Optional<Token> registered(DeployedChain origin, BridgeAddress address) {
    boolean isRegistered =
        tryRead(origin, () -> ContractViews.callView(origin.bridge().isHome(address.toHex())))
            .orElse(true);
    return isRegistered ? token(origin, address) : Optional.empty();
  }

  private Optional<Token> token(DeployedChain origin, BridgeAddress address) {
    ChainAddress first = new ChainAddress(origin.id(), address);
    List<ChainAddress> at = new ArrayList<>(List.of(first));
    TokenMetadata known =
        address.equals(BridgeAddress.ZERO)
            ? NativeToken.declared(origin.file())
            : metadata(origin, first);
    for (DeployedChain other : chains) {
      Optional<BridgeAddress> wrapped =
          other.equals(origin)
              ? Optional.empty()
              : tryRead(other, () -> other.wrapped(origin.number(), address)).flatMap(any -> any);
      if (wrapped.isPresent()) {
        at.add(new ChainAddress(other.id(), wrapped.get()));
        known = known.missing().isEmpty() ? known : known.or(metadata(other, at.getLast()));
      }
    }
    return known.decimals().isEmpty() || (known.symbol().isEmpty() && at.size() == 1)
        ? Optional.empty()
        : Optional.of(
            new Token(known.symbol(), known.name(), known.decimals().getAsInt(), first, at));
  }

  private TokenMetadata metadata(DeployedChain chain, ChainAddress place) {
    return tryRead(chain, () -> names.get(place, () -> Erc20Metadata.read(chain, place.address())))
        .orElse(TokenMetadata.UNKNOWN);
  }

  /**
   * Runs a request against a chain, and returns empty if it fails. If the chain turns out to be
   * unreachable, later requests to it return empty without being sent. A revert or a malformed
   * result, for example from a token without {@code name()}, fails only this request.
   */
  private <T> Optional<T> tryRead(DeployedChain chain, ExpiringCache.Loader<T> request) {
    if (unreachable.contains(chain)) {
      return Optional.empty();
    }
    try {
      return Optional.of(request.load());
    } catch (RefusedException | RuntimeException noMetadata) {
      return Optional.empty();
    } catch (IOException e) {
      isComplete = false;
      try {
        chain.chain().latestBlock();
      } catch (IOException offline) {
        unreachable.add(chain);
      }
      return Optional.empty();
    }
  }
}
