package dev.mallard.cli.route;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.operations.evm.issuer.RouteRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that choose a token route's rate limits, for the payouts from each source chain. */
final class RouteLimitOptions extends CommandSupport {
  private static final int REFILL_HOURS_MAX = 24 * 365;

  @Option(
      names = "--limit",
      paramLabel = "[CHAIN=]N",
      description = {
        "Rate limit: the whole tokens that one chain's transfers and refunds get at once on each other chain. With CHAIN, only for those that this chain causes. May be repeated.",
        "Larger amounts wait for the verifier or, without one, for time; forgers can then take twice the limit and its refill. 0 needs a verifier."
      })
  private List<String> limits = List.of();

  @Option(
      names = "--limit-refill-hours",
      paramLabel = "N",
      description = "Hours until an exhausted rate limit has refilled (default: ${DEFAULT-VALUE}).")
  private int refillHours = 24;

  RouteRequest.Limits parse(ChainOptions files, LooseningGuard guard) throws IOException {
    require(!limits.isEmpty(), "give --limit");
    return parseIfAny(files, guard);
  }

  RouteRequest.Limits parseIfAny(ChainOptions files, LooseningGuard guard) throws IOException {
    require(
        refillHours > 0 && refillHours <= REFILL_HOURS_MAX,
        "--limit-refill-hours " + refillHours + " is not between 1 and " + REFILL_HOURS_MAX);
    return new RouteRequest.Limits(
        files.perChain("--limit", limits, text -> files.amount("--limit", text)),
        Duration.ofHours(refillHours),
        guard::accepts);
  }
}
