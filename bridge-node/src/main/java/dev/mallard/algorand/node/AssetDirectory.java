package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.spi.Notation;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.BridgeDirectory.Token;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists one network's applications and tokens. Registrations are permanent, so each is read once,
 * and stays listed while algod is unreachable. Thread-safe.
 */
final class AssetDirectory {
  private static final int TOKENS_MAX = 1_024;

  /** After this time a refresh leaves the remaining tokens to the next one. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final AlgorandChainFile file;
  private final ChainAccess access;
  private final Map<Origin, Token> tokens = new LinkedHashMap<>();
  private Optional<String> bridge = Optional.empty();
  private Optional<String> genesisId = Optional.empty();

  AssetDirectory(AlgorandChainFile file, ChainAccess access) {
    this.file = file;
    this.access = access;
  }

  /** Reads new registrations, and returns whether all are known. */
  synchronized boolean refresh() {
    try {
      AlgorandTokenView view = new AlgorandTokenView(access.chain(), access.chain().tokens());
      bridge = Optional.of(view.write(view.bridge()));
      if (genesisId.isEmpty()) {
        genesisId = Optional.of(view.chain().algod().transactionParams().genesisId());
      }
      List<Origin> added =
          view.reader().origins().stream().filter(origin -> !tokens.containsKey(origin)).toList();
      long end = System.nanoTime() + TIMEOUT.toNanos();
      for (Origin origin : added) {
        if (tokens.size() == TOKENS_MAX || System.nanoTime() - end > 0) {
          break;
        }
        view.find(new TokenId(origin.chain(), origin.token()))
            .ifPresent(token -> tokens.put(origin, listed(view, token)));
      }
      return tokens.keySet().containsAll(added);
    } catch (IOException unreachable) {
      return false;
    }
  }

  /** Returns the original and the wrapped tokens, each with only its asset on this network. */
  synchronized List<Token> tokens() {
    return List.copyOf(tokens.values());
  }

  synchronized BridgeDirectory.Chain describe() {
    Notation notation = new AlgorandNotation();
    return new BridgeDirectory.Chain(
        file.id(),
        file.name(),
        file.publicRpc().toString(),
        file.outbox(),
        file.inbox(),
        file.registry(),
        BridgeAddress.ZERO,
        new BridgeDirectory.Currency(
            file.listing().nativeSymbol().orElse(AlgorandChain.ALGO.label()),
            file.listing().nativeName().orElse("Algo"),
            AlgorandChain.ALGO.decimals()),
        file.listing().explorer().map(URI::toString),
        Optional.empty(),
        file.family(),
        Optional.of(
            new BridgeDirectory.Contracts(
                notation.address(file.outbox()),
                notation.address(file.inbox()),
                notation.address(file.registry()),
                bridge)),
        Optional.of(file.genesisHash().toBase64String()),
        genesisId);
  }

  private static Token listed(AlgorandTokenView view, LocalToken token) {
    TokenMetadata metadata = token.metadata();
    int decimals = metadata.decimals().orElse(0);
    return new Token(
        metadata.symbol(),
        metadata.name(),
        decimals + token.droppedDecimals(),
        new BridgeDirectory.ChainAddress(token.id().chain(), token.id().address()),
        List.of(),
        List.of(
            new BridgeDirectory.Asset(view.chain().id(), view.write(token.address()), decimals)));
  }
}
