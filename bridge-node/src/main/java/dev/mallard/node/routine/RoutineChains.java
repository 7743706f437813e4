package dev.mallard.node.routine;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.RoutineSettings;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.price.FeedAnswer;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.operations.flow.price.PriceTarget;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the contract data that price votes and fee accounting need from the local and remote
 * chains, with its own RPC clients.
 */
final class RoutineChains implements AutoCloseable {
  /** The age beyond which a chain's newest block says nothing about its present gas price. */
  private static final Duration BLOCK_AGE_MAX = Duration.ofHours(1);

  /** Gas prices count as equal if they differ by at most one part in this many. */
  private static final BigInteger SPREAD_DIVISOR = BigInteger.valueOf(4);

  private static final Duration COIN_VALUE_INTERVAL = Duration.ofHours(1);
  private static final Logger LOG = LoggerFactory.getLogger(RoutineChains.class);

  private final RsmId id;
  private final BridgeAddress key;
  private final RoutineSettings settings;
  private final InstantSource clock;
  private final WatchedChain local;
  private final List<WatchedChain> opened = new ArrayList<>();
  private final Map<RsmId, Accounts.FeeReader> feeReaders = new HashMap<>();
  private final Map<RsmId, PriceFollower.Reader> priceReaders = new HashMap<>();
  private final Map<RsmId, BigDecimal> coinValues = new ConcurrentHashMap<>();
  private Instant coinValuesReadAt = Instant.EPOCH;

  RoutineChains(
      NodeConfig config, List<ChainDescriptor> files, BridgeAddress key, InstantSource clock) {
    this.id = config.chain().id();
    this.key = key;
    this.settings = config.routine();
    this.clock = clock;
    this.local =
        NodeChain.local(config.chain(), files)
            .map(WatchedChain::of)
            .orElseGet(() -> new WatchedChain(id, List.of()));
    opened.add(local);
    for (NodeConfig.Remote remote : config.remotes()) {
      NodeChain.remote(remote, files).ifPresent(chain -> add(remote, chain));
    }
  }

  private void add(NodeConfig.Remote remote, NodeChain chain) {
    if (!chain.endpoints().isEmpty()) {
      WatchedChain paying = WatchedChain.of(chain);
      opened.add(paying);
      feeReaders.put(chain.id(), () -> paying.read(contracts -> Accounts.read(contracts, id, key)));
    }
    RoutineSettings.RemotePrice price = settings.prices().get(chain.id());
    if (price != null && !price.rpcUrls().isEmpty()) {
      List<WatchedChain> endpoints =
          price.rpcUrls().stream().map(url -> WatchedChain.of(chain, List.of(url))).toList();
      opened.addAll(endpoints);
      boolean isLocatable = chain.file().isPresent() || remote.registry().isPresent();
      priceReaders.put(chain.id(), new Prices(chain.id(), price, endpoints, isLocatable));
    }
  }

  Map<RsmId, Accounts.FeeReader> feeReaders() {
    return Map.copyOf(feeReaders);
  }

  Map<RsmId, PriceFollower.Reader> priceReaders() {
    return Map.copyOf(priceReaders);
  }

  /** Returns the known values of remote native tokens, in local ones. Never blocks. */
  Map<RsmId, BigDecimal> coinValues() {
    return Map.copyOf(coinValues);
  }

  void pollCoinValues(Round round) {
    if (!round.isPast(coinValuesReadAt, COIN_VALUE_INTERVAL)) {
      return;
    }
    coinValuesReadAt = round.now();
    settings
        .prices()
        .forEach((remote, price) -> {
          try {
            coinValues.put(remote, coinValue(price, round.now()));
          } catch (IOException unknown) {
            coinValues.remove(remote);
            LOG.debug("chain {} has no exchange rate: {}", remote, unknown.getMessage());
          }
        });
  }

  private BigDecimal coinValue(RoutineSettings.RemotePrice price, Instant now) throws IOException {
    if (price.coinValue().isPresent()) {
      return price.coinValue().get();
    }
    BigDecimal own =
        settings.feed().isPresent() ? feed(settings.feed().get(), now) : BigDecimal.ONE;
    return feed(price.feed().orElseThrow(), now).divide(own, MathContext.DECIMAL128);
  }

  private BigDecimal feed(BridgeAddress feed, Instant now) throws IOException {
    FeedAnswer answer = local.read(chain -> chain.feed(feed));
    return answer.usableValue(feed, now, settings.feedAgeMax());
  }

  /**
   * What one RPC endpoint reports of its chain: the gas price, the gas needs, and whether a
   * replacement of a validator set is announced on the connection.
   */
  private record Side(BigInteger gasPrice, GasNeeds needs, boolean isUnderNotice) {}

  private static Side side(Deployment chain, RsmId other, Instant now) throws IOException {
    Instant newest = chain.time();
    if (newest.plus(BLOCK_AGE_MAX).isBefore(now)) {
      throw new IOException("the newest block of " + chain.label() + " is from " + newest);
    }
    Optional<BigInteger> price = chain.inbox().medianGasPrice(PriceTarget.GAS_PERIOD);
    if (price.isEmpty()) {
      throw new IOException(
          ("the contracts on " + chain.label() + " are younger than the ")
              + (PriceTarget.GAS_PERIOD.toHours() + " hours over which gas prices are measured"));
    }
    return new Side(
        price.get(), chain.inbox().gasNeedsAhead(), PriceTarget.isUnderNotice(chain, other));
  }

  /**
   * Returns the median gas price of all endpoints, given the responses of more than half of them.
   * The missing responses could be anything, so only a lower and an upper bound on the median are
   * known. A minority of endpoints can move either bound, so this fails unless the bounds are
   * close.
   */
  static BigInteger median(List<BigInteger> responses, int endpoints) throws IOException {
    List<BigInteger> sorted = responses.stream().sorted().toList();
    BigInteger low = sorted.get(sorted.size() - 1 - endpoints / 2);
    BigInteger high = sorted.get(endpoints / 2);
    if (high.subtract(low).multiply(SPREAD_DIVISOR).compareTo(low) > 0) {
      throw new IOException(
          ("remote.price-rpc-urls report gas prices of both " + low + " and " + high)
              + " wei, with no majority for either: repair an RPC, or add one");
    }
    return high;
  }

  /**
   * Returns the gas needs that more than half of all endpoints report, and fails if there is no
   * such majority.
   */
  static GasNeeds agreed(List<GasNeeds> responses, int endpoints) throws IOException {
    return responses.stream()
        .filter(needs -> 2 * Collections.frequency(responses, needs) > endpoints)
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                "remote.price-rpc-urls disagree on the cost of storage: repair an RPC, or add one"));
  }

  private final class Prices implements PriceFollower.Reader {
    private final RsmId remote;
    private final RoutineSettings.RemotePrice price;
    private final List<WatchedChain> endpoints;
    private final boolean isLocatable;

    Prices(
        RsmId remote,
        RoutineSettings.RemotePrice price,
        List<WatchedChain> endpoints,
        boolean isLocatable) {
      this.remote = remote;
      this.price = price;
      this.endpoints = endpoints;
      this.isLocatable = isLocatable;
    }

    @Override
    public PriceFollower.Ballot ballot() throws IOException {
      return local.read(chain -> {
        PriceCouncil council =
            chain
                .priceCouncil(remote, key)
                .orElseThrow(() -> new IOException("no council administers this chain's Outbox"));
        PriceTerms terms =
            chain
                .outbox()
                .priceTerms(remote)
                .orElseThrow(() -> new IOException("the stream has no price yet"));
        return new PriceFollower.Ballot(council, terms, PriceTarget.isUnderNotice(chain, remote));
      });
    }

    /**
     * Returns the costs that the price must cover. The remote gas price is the median of the remote
     * RPC endpoints, of which more than half must respond.
     */
    @Override
    public Optional<PriceFollower.Costs> costs(Instant chainTime) throws IOException {
      if (!isLocatable) {
        throw new IOException("set remote.registry, or list that chain's file in api.chain-files");
      }
      Instant now = Collections.max(List.of(chainTime, clock.instant()));
      List<Side> sides = new ArrayList<>();
      IOException failure = new IOException("remote.price-rpc-urls is empty");
      for (WatchedChain endpoint : endpoints) {
        try {
          sides.add(endpoint.read(chain -> side(chain, id, now)));
        } catch (IOException failed) {
          failure = failed;
        } catch (RuntimeException malformed) {
          failure = new IOException("an RPC returned malformed data", malformed);
        }
      }
      if (2 * sides.size() <= endpoints.size()) {
        throw failure;
      }
      if (sides.stream().anyMatch(Side::isUnderNotice)) {
        return Optional.empty();
      }
      BigInteger gasPrice = median(sides.stream().map(Side::gasPrice).toList(), endpoints.size());
      Side own = local.read(chain -> side(chain, remote, now));
      BigDecimal rate = BigDecimal.ONE.divide(coinValue(price, now), MathContext.DECIMAL128);
      return Optional.of(
          new PriceFollower.Costs(
              MessagePrice.covering(own.gasPrice(), gasPrice, rate).onFirst(),
              own.needs(),
              agreed(sides.stream().map(Side::needs).toList(), endpoints.size())));
    }
  }

  @Override
  public void close() {
    opened.forEach(WatchedChain::close);
  }
}
