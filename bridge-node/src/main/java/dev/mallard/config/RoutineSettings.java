package dev.mallard.config;

import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Urls;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings for the transactions that a node sends by itself: releases of due payouts, and votes
 * on the price of messages. They are the {@code [routine]} table, and the keys of {@code
 * [[remote]]} tables about prices. A budget is the most that one kind of work may spend in 24
 * hours, in units of 10^-18 native tokens; with zero, that work is off.
 *
 * @param feed the price feed contract of the local native token; empty if the remote tokens' feeds
 *     quote in that token
 * @param feedAgeMax the age beyond which a feed's answer is stale
 * @param prices the remote chains that have an exchange rate
 */
public record RoutineSettings(
    BigInteger releaseBudget,
    BigInteger priceBudget,
    Optional<BridgeAddress> feed,
    Duration feedAgeMax,
    Map<RsmId, RemotePrice> prices) {
  /**
   * The default age at which a price feed's value is stale. It is just over a day, because most
   * feeds are updated at least daily.
   */
  private static final int FEED_AGE_SECONDS = 90_000;

  /** The settings of a configuration that has none of these keys. */
  public static final RoutineSettings OFF =
      new RoutineSettings(
          BigInteger.ZERO,
          BigInteger.ZERO,
          Optional.empty(),
          Duration.ofSeconds(FEED_AGE_SECONDS),
          Map.of());

  public RoutineSettings {
    prices = Map.copyOf(prices);
  }

  /**
   * The sources of a remote chain's gas price and exchange rate. Exactly one of {@code coinValue}
   * and {@code feed} is present.
   *
   * @param rpcUrls the endpoints whose gas prices the node follows; empty if it does not
   * @param coinValue the value of that chain's native token in local native tokens
   * @param feed the feed of that token's price, on the local chain
   */
  public record RemotePrice(
      List<URI> rpcUrls, Optional<BigDecimal> coinValue, Optional<BridgeAddress> feed) {
    public RemotePrice {
      rpcUrls = List.copyOf(rpcUrls);
    }
  }

  static RoutineSettings read(TomlFields fields, List<TomlFields> remotes) {
    Map<RsmId, RemotePrice> prices = new HashMap<>();
    for (TomlFields table : remotes) {
      Optional<RemotePrice> price = price(table);
      if (price.isPresent() && !table.hasErrors()) {
        table
            .number(ConfigKey.REMOTE_ID, 1, Long.MAX_VALUE)
            .ifPresent(id -> prices.put(new RsmId(id), price.get()));
      }
    }
    BigInteger priceBudget = budget(fields, ConfigKey.ROUTINE_PRICE_BUDGET);
    if (priceBudget.signum() > 0
        && remotes.stream().noneMatch(table -> table.has(ConfigKey.REMOTE_PRICE_RPC_URLS))) {
      fields.note(
          ConfigKey.ROUTINE_PRICE_BUDGET,
          "set remote.price-rpc-urls for each chain whose gas price this node follows, or write 0");
    }
    return new RoutineSettings(
        budget(fields, ConfigKey.ROUTINE_RELEASE_BUDGET),
        priceBudget,
        feed(fields, ConfigKey.ROUTINE_PRICE_FEED),
        Duration.ofSeconds(
            fields.integer(ConfigKey.ROUTINE_FEED_AGE_SECONDS_MAX, 60, 604_800, FEED_AGE_SECONDS)),
        prices);
  }

  private static Optional<RemotePrice> price(TomlFields table) {
    Optional<BigDecimal> value =
        decimal(
            table,
            ConfigKey.REMOTE_COIN_VALUE,
            "write the value of that chain's native token in this chain's, a number above 0",
            number -> Optional.of(number).filter(_ -> number.signum() > 0));
    Optional<BridgeAddress> feed = feed(table, ConfigKey.REMOTE_PRICE_FEED);
    boolean hasValue = table.has(ConfigKey.REMOTE_COIN_VALUE);
    boolean hasFeed = table.has(ConfigKey.REMOTE_PRICE_FEED);
    if (hasValue && hasFeed) {
      table.note(ConfigKey.REMOTE_COIN_VALUE, "remove it, or remove remote.price-feed");
    }
    List<URI> urls = List.of();
    if (table.has(ConfigKey.REMOTE_PRICE_RPC_URLS)) {
      urls = table.urls(ConfigKey.REMOTE_PRICE_RPC_URLS, Urls.HTTP).orElse(List.of());
      if (RemotesReader.hasNoContracts(table)) {
        table.note(ConfigKey.REMOTE_PRICE_RPC_URLS, "remove it: a ledger has no gas price");
      } else if (!hasValue && !hasFeed) {
        table.note(
            ConfigKey.REMOTE_PRICE_RPC_URLS,
            "also set an exchange rate: remote.coin-value or remote.price-feed");
      }
    }
    return hasValue || hasFeed ? Optional.of(new RemotePrice(urls, value, feed)) : Optional.empty();
  }

  private static Optional<BridgeAddress> feed(TomlFields fields, String key) {
    return fields.has(key) ? fields.address(key) : Optional.empty();
  }

  private static BigInteger budget(TomlFields fields, String key) {
    return decimal(
            fields,
            key,
            "write an amount of native tokens for 24 hours, such as 0.1, or 0 for none",
            amount -> Optional.of(Amounts.toWei(amount)))
        .orElse(BigInteger.ZERO);
  }

  /** Reads an optional decimal number, which may be quoted. */
  private static <T> Optional<T> decimal(
      TomlFields fields, String key, String remedy, Function<BigDecimal, Optional<T>> read) {
    if (!fields.has(key)) {
      return Optional.empty();
    }
    Optional<T> value;
    try {
      value = fields.value(key).map(text -> Amounts.parse(text.toString())).flatMap(read);
    } catch (IllegalArgumentException refused) {
      value = Optional.empty();
    }
    if (value.isEmpty()) {
      fields.note(key, remedy);
    }
    return value;
  }
}
