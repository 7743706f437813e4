package dev.mallard.operations.algorand.node;

import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.model.TokenId;
import dev.mallard.chain.spi.Notation;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenListing;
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
public final class AssetDirectory {
  private static final int TOKENS_MAX = 1_024;

  /**
   * The time limit of one refresh. Tokens that it has not read by then are left to the next
   * refresh.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final AlgorandChainFile file;

  private final Map<Origin, LocalToken> tokens = new LinkedHashMap<>();
  private Optional<String> bridge = Optional.empty();
  private Optional<String> genesisId = Optional.empty();

  public AssetDirectory(AlgorandChainFile file) {
    this.file = file;
  }

  /** Reads new registrations, and returns all that are known. */
  public synchronized TokenListing refresh(
      AlgorandChain chain, TokenReader reader, TokenBridgePort port) throws IOException {
    bridge = Optional.of(Long.toUnsignedString(reader.client().id()));
    if (genesisId.isEmpty()) {
      genesisId = Optional.of(chain.params().genesisId());
    }
    List<Origin> added =
        reader.origins().stream().filter(origin -> !tokens.containsKey(origin)).toList();
    long end = System.nanoTime() + TIMEOUT.toNanos();
    for (Origin origin : added) {
      if (tokens.size() == TOKENS_MAX || System.nanoTime() - end > 0) {
        break;
      }
      port.find(new TokenId(origin.chain(), origin.token()))
          .ifPresent(token -> tokens.put(origin, token));
    }
    return listing(tokens.keySet().containsAll(added));
  }

  /** Returns the original and the wrapped tokens that have been read. */
  public synchronized TokenListing listing(boolean isComplete) {
    return new TokenListing(describe(), List.copyOf(tokens.values()), isComplete);
  }

  /** Returns the network's description for dapps. */
  public synchronized BridgeDirectory.Chain describe() {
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
}
