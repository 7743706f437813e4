package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.model.ExpiringCache;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists one EVM chain's tokens for the bridge's directory. Thread-safe. */
public final class TokenList implements AutoCloseable {
  private static final Duration NAME_TTL = Duration.ofMinutes(10);
  private static final int NAMES_MAX = 4_096;

  /**
   * How long a request for the token list waits for the background scans of the chains' logs.
   * Tokens that are found later appear in a later response.
   */
  private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(4);

  private final DeployedChain chain;
  private final ExpiringCache<BridgeAddress, TokenMetadata> names =
      new ExpiringCache<>(NAME_TTL, NAMES_MAX, System::nanoTime);
  private @Nullable TokenScan scan;

  public TokenList(DeployedChain chain) {
    this.chain = chain;
  }

  /** Returns a chain's description for dapps. */
  public static BridgeDirectory.Chain describe(ChainFile file) {
    TokenMetadata currency = NativeToken.declared(file);
    return new BridgeDirectory.Chain(
        file.id(),
        file.name(),
        file.publicRpc().toString(),
        file.outbox(),
        file.inbox(),
        file.registry(),
        file.bridge(),
        new BridgeDirectory.Currency(
            currency.symbol(), currency.name(), currency.decimals().orElseThrow()),
        file.listing().explorer().map(URI::toString),
        file.gateway(),
        file.family(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Lists the native token, the tokens in the chain file, and those in the TokenBridge's
   * registration logs.
   */
  public TokenListing originals() {
    TokenScan logs = scan();
    if (logs.start()) {
      logs.await(SCAN_TIMEOUT);
    }
    Pass pass = new Pass(logs.isComplete());
    List<BridgeAddress> listed =
        Stream.concat(Stream.of(BridgeAddress.ZERO), chain.file().tokens().stream()).toList();
    return pass.read(
        Stream.concat(listed.stream(), logs.tokens().stream()).distinct(),
        token ->
            listed.contains(token) || pass.isRegistered(token)
                ? pass.original(token)
                : Optional.empty());
  }

  /** Lists the given tokens as they exist on this chain: as the original, or as a wrapped token. */
  public TokenListing forms(Map<TokenId, TokenMetadata> wanted) {
    Pass pass = new Pass(/* isComplete= */ true);
    return pass.read(
        wanted.entrySet().stream(),
        token ->
            token.getKey().chain().equals(chain.id())
                ? pass.original(token.getKey().address())
                : pass.wrapped(token.getKey(), token.getValue()));
  }

  private synchronized TokenScan scan() {
    if (scan == null) {
      scan = new TokenScan(chain.file());
    }
    return scan;
  }

  @Override
  public synchronized void close() {
    if (scan != null) {
      scan.close();
    }
  }

  /** The concurrent requests of one listing. */
  private final class Pass {
    private volatile boolean isComplete;
    private volatile boolean isUnreachable;

    Pass(boolean isComplete) {
      this.isComplete = isComplete;
    }

    <T> TokenListing read(Stream<T> keys, Function<T, Optional<LocalToken>> reader) {
      List<LocalToken> tokens = new ArrayList<>();
      for (var pending : keys.map(key -> IoFuture.start(() -> reader.apply(key))).toList()) {
        tryRead(pending::get).flatMap(any -> any).ifPresent(tokens::add);
      }
      return new TokenListing(describe(chain.file()), tokens, isComplete);
    }

    /** Returns false if a reorg has undone a logged registration. */
    boolean isRegistered(BridgeAddress token) {
      return tryRead(() -> chain.read(chain.bridgeReader().isHome(token))).orElse(true);
    }

    Optional<LocalToken> original(BridgeAddress token) {
      return Optional.of(new LocalToken(new TokenId(chain.id(), token), token, metadata(token), 0));
    }

    Optional<LocalToken> wrapped(TokenId id, TokenMetadata known) {
      return tryRead(() -> chain.wrapped(BigInteger.valueOf(id.chain().value()), id.address()))
          .flatMap(any -> any)
          .map(token ->
              new LocalToken(id, token, known.missing().isEmpty() ? known : metadata(token), 0));
    }

    private TokenMetadata metadata(BridgeAddress token) {
      return tryRead(() -> names.get(token, () -> Erc20Metadata.read(chain, token)))
          .orElse(TokenMetadata.UNKNOWN);
    }

    /**
     * Runs a request, and returns empty if it fails or the chain is down. A revert or a malformed
     * result, for example from a token without {@code name()}, leaves the listing complete.
     */
    private <T> Optional<T> tryRead(ReadLimit.Read<T> request) {
      if (isUnreachable) {
        return Optional.empty();
      }
      try {
        return Optional.of(request.run());
      } catch (RefusedException | RuntimeException noMetadata) {
        return Optional.empty();
      } catch (IOException failed) {
        isComplete = false;
        try {
          long _ = chain.chain().latestBlock(); // One faulty token must not hide the others.
        } catch (IOException offline) {
          isUnreachable = true;
        }
        return Optional.empty();
      }
    }
  }
}
