package dev.mallard.cli.admin;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.flow.register.BridgedAsset;
import dev.mallard.operations.flow.register.LimitChoice;
import dev.mallard.operations.flow.register.LimitChoices;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/**
 * The options with which {@code connect} and {@code token add} choose a token's initial rate
 * limits.
 */
final class LimitOptions extends CommandSupport implements LimitChoices {
  static final List<String> NAMES = List.of("--limit", "--limit-refill-hours", "--no-limit");

  static final String QUEUE_HELP =
      "Current contracts apply the limit to small and to large payouts separately, so the total"
          + " paid out can be twice the limit: see docs/integrate/TOKENS.md.";

  private static final String NONE = "none";
  private static final int REFILL_HOURS_MAX = 24 * 365;

  @Option(
      names = "--limit",
      paramLabel = "[TOKEN=]N",
      description = {
        "Rate limit, required for each token that has none yet: whole tokens that may arrive at once in each"
            + " direction, or none. A forgery can take that many, so keep it well below the escrow. May be repeated."
            + " TOKEN is a symbol, an origin address or asset ID, native or"
            + " native:CHAIN; without it, N applies to all other tokens.",
        QUEUE_HELP,
        "An existing limit is never changed: see `mallard token limit`."
      })
  private List<String> limits = List.of();

  @Option(
      names = "--limit-refill-hours",
      paramLabel = "N",
      description = "Hours until an exhausted rate limit has refilled (default: 24).")
  private int refillHours = 24;

  @Option(
      names = "--no-limit",
      description = "Set no rate limits, and record that choice on the chains.")
  private boolean isUnlimited;

  private final Predicate<String> accepts;

  LimitOptions(Predicate<String> accepts) {
    this.accepts = accepts;
  }

  /** Returns a phrase that says whether token rate limits will be set. */
  @Override
  public String describe() {
    return isUnlimited ? "set no rate limits" : LimitChoices.super.describe();
  }

  /**
   * Returns the rate limit that the command-line options choose for each token, in the order of
   * {@code assets}. An invalid option is a usage error.
   */
  @Override
  public Map<BridgedAsset, LimitChoice> choose(List<BridgedAsset> assets) {
    require(
        !isUnlimited || (limits.isEmpty() && !isGiven("--limit-refill-hours")),
        "--no-limit cannot be combined with --limit or --limit-refill-hours; for one token, write"
            + " --limit TOKEN=none");
    require(
        refillHours > 0 && refillHours <= REFILL_HOURS_MAX,
        "--limit-refill-hours " + refillHours + " is not between 1 and " + REFILL_HOURS_MAX);
    List<String> general = limits.stream().filter(text -> !text.contains("=")).toList();
    require(general.size() <= 1, "only one --limit may omit TOKEN=");
    List<String> unused = new ArrayList<>(limits.stream().filter(t -> t.contains("=")).toList());
    Map<BridgedAsset, LimitChoice> choices = new LinkedHashMap<>();
    for (BridgedAsset asset : assets) {
      List<String> specific = limits.stream().filter(text -> refersTo(text, asset)).toList();
      require(specific.size() <= 1, "more than one --limit names " + asset.symbol());
      unused.removeAll(specific);
      Optional<BigInteger> capacity =
          isUnlimited
              ? Optional.of(BigInteger.ZERO)
              : (specific.isEmpty() ? general : specific)
                  .stream().findFirst().map(t -> capacity(t, asset));
      choices.put(asset, new LimitChoice(capacity, Duration.ofHours(refillHours), accepts));
    }
    if (!unused.isEmpty()) {
      throw usageError(
          ("--limit '" + unused.getFirst() + "' names none of this command's tokens: ")
              + assets.stream().map(BridgedAsset::symbol).collect(Collectors.joining(", ")));
    }
    return choices;
  }

  private static boolean refersTo(String option, BridgedAsset asset) {
    int split = option.lastIndexOf('=');
    if (split < 0) {
      return false;
    }
    String name = option.substring(0, split).strip().toLowerCase(Locale.ROOT);
    boolean isNative =
        name.equals(TokenChoice.NATIVE)
            || name.equals(TokenChoice.NATIVE + ":" + asset.id().chain());
    return isNative
        ? asset.address().equals(BridgeAddress.ZERO)
        : name.equalsIgnoreCase(asset.address().toHex())
            || name.equalsIgnoreCase(asset.symbol())
            || asset
                .origin()
                .deployment()
                .family()
                .traits()
                .notation()
                .parseContract(name)
                .equals(Optional.of(asset.address()));
  }

  private BigInteger capacity(String option, BridgedAsset asset) {
    String amount = option.substring(option.lastIndexOf('=') + 1);
    if (NONE.equalsIgnoreCase(amount.strip())) {
      return BigInteger.ZERO;
    }
    String subject = "--limit '" + option + "' for " + asset.symbol();
    try {
      BigInteger units = Amounts.units(Amounts.parse(amount), asset.decimals());
      require(units.signum() > 0, subject + " must be greater than 0; write none for no limit");
      require(
          units.bitLength() <= LimitChoice.BITS_MAX, subject + " exceeds the maximum rate limit");
      return units;
    } catch (IllegalArgumentException invalid) {
      throw usageError(subject + ": " + invalid.getMessage());
    }
  }
}
