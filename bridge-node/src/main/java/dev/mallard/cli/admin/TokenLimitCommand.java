package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.holder.AcceptOption;
import dev.mallard.config.input.Amounts;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.register.LimitChoice;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.operations.flow.token.TokenCatalog.Entry;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard token limit}: sets or removes a token's rate limit in one direction. */
@Command(
    name = "limit",
    description = {
      "Set or remove a token's rate limit in one direction.",
      "The destination delays payouts that exceed it, by at most a week.",
      LimitOptions.QUEUE_HELP
    },
    footer = {"", TokenCommand.SIGNERS_HELP})
final class TokenLimitCommand extends BaseCommand {
  @Parameters(
      paramLabel = "TOKEN",
      description =
          "The token's symbol, its address or asset ID on any chain, or native for the native token of --from.")
  private String token = "";

  @Option(
      names = "--capacity",
      paramLabel = "N",
      converter = Converters.Decimal.class,
      description = "Whole tokens that may arrive at once.")
  private @Nullable BigDecimal capacity;

  @Option(
      names = "--per-day",
      paramLabel = "N",
      converter = Converters.Decimal.class,
      description =
          "Whole tokens by which the capacity refills in a day (default: the full capacity). The rate"
              + " is rounded down to a whole number of the token's smallest units per second.")
  private @Nullable BigDecimal perDay;

  @Option(names = "--none", description = "Remove the limit.")
  private boolean isRemoved;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the source chain. Give this, --to or both.")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the chain that enforces the limit.")
  private @Nullable Long to;

  @Mixin private AcceptOption accept = new AcceptOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private AdminChanges changes = new AdminChanges();

  private record Direction(ChainDescriptor source, ChainDescriptor destination) {}

  @Override
  public Integer call() throws IOException {
    require(
        isRemoved ? capacity == null && perDay == null : capacity != null,
        "give either --capacity, with or without --per-day, or --none");
    List<ChainDescriptor> files = bridge.descriptors();
    Entry entry = entry(files);
    Direction direction = direction(entry);
    BigInteger atOnce = BigInteger.ZERO;
    BigInteger perSecond = BigInteger.ZERO;
    BigDecimal wanted = capacity;
    if (wanted != null) {
      TokenMetadata metadata = entry.unitOn(direction.destination().id());
      atOnce = units("--capacity", wanted, metadata);
      perSecond =
          (perDay == null ? atOnce : units("--per-day", perDay, metadata))
              .divide(TokenSetup.DAY_SECONDS);
      require(
          perSecond.signum() > 0,
          "--per-day must be at least "
              + metadata.format(TokenSetup.DAY_SECONDS)
              + ", one smallest unit a second");
    }
    AccountKey key = changes.openAccount();
    Planner end = openChains().open(direction.destination()).as(key);
    Rate rate = new Rate(atOnce, perSecond);
    require(
        end.deployment().family().traits().tokenRules().canStore(rate),
        "--capacity and --per-day together exceed the maximum rate limit on "
            + direction.destination().label());
    new ForgeryCheck(openChains(), files)
        .requireSafeLimit(
            end.deployment(),
            entry.at(end.id()).orElseThrow().address(),
            direction.source().id(),
            rate,
            accept::accepts);
    return changes.execute(
        List.of(TokenSetup.setLimit(entry, direction.source(), end, rate)),
        isRemoved ? "There is no limit." : "The limit is set.");
  }

  private Entry entry(List<ChainDescriptor> files) throws IOException {
    TokenChoice choice = new TokenChoice(this);
    Optional<BridgeAddress> address = choice.address("TOKEN", token);
    Optional<ChainDescriptor> source =
        Optional.ofNullable(from).map(id -> choice.chain("--from", id, files));
    if (to != null) {
      ChainDescriptor _ = choice.chain("--to", to, files);
    }
    require(
        source.isPresent() || !address.equals(Optional.of(BridgeAddress.ZERO)),
        "each chain has a native token: name its chain with --from");
    Map<RsmId, IOException> failures = new LinkedHashMap<>();
    TokenCatalog catalog = TokenCatalog.reachable(openChains(), files, failures::put);
    for (var failure : failures.entrySet()) {
      if (mayInvolve(failure.getKey())) {
        throw failure.getValue();
      }
    }
    return choice.resolve("TOKEN", token, catalog, source.map(ChainDescriptor::id));
  }

  /**
   * Returns the direction that {@code --from} and {@code --to} select. One end is always the
   * token's origin chain, because a token moves only between that chain and another.
   */
  private Direction direction(Entry entry) {
    require(
        from != null || to != null,
        "each direction has its own limit: name its source with --from, or its destination with --to");
    boolean isReturn =
        isNamed(entry.origin().file(), to)
            || (from != null && !isNamed(entry.origin().file(), from));
    List<Direction> found = new ArrayList<>();
    for (TokenCatalog.Wrapped wrapped : entry.wrapped()) {
      Direction one =
          isReturn
              ? new Direction(wrapped.chain().file(), entry.origin().file())
              : new Direction(entry.origin().file(), wrapped.chain().file());
      if ((from == null || isNamed(one.source(), from))
          && (to == null || isNamed(one.destination(), to))) {
        found.add(one);
      }
    }
    String name = TokenText.label(entry.origin(), entry.address());
    require(!found.isEmpty(), name + " is not bridged in that direction: see `mallard token list`");
    require(found.size() == 1, name + " is wrapped on several chains: give both --from and --to");
    return found.getFirst();
  }

  private boolean mayInvolve(RsmId chain) {
    return from == null || to == null || chain.value() == from || chain.value() == to;
  }

  private static boolean isNamed(ChainDescriptor chain, @Nullable Long id) {
    return id != null && chain.id().value() == id;
  }

  private BigInteger units(String option, BigDecimal amount, TokenMetadata metadata) {
    String subject = option + " " + amount.toPlainString();
    try {
      BigInteger units = Amounts.units(amount, metadata.decimals().orElse(0));
      require(units.signum() > 0, subject + " must be greater than 0; --none removes a limit");
      require(
          units.bitLength() <= LimitChoice.BITS_MAX, subject + " exceeds the maximum rate limit");
      return units;
    } catch (IllegalArgumentException invalid) {
      throw usageError(subject + ": " + invalid.getMessage());
    }
  }
}
