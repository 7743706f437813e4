package dev.mallard.cli.watch;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.watcher.route.ChosenAllowances;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The option that limits how many tokens of a token route's payouts the watcher confirms per day,
 * as the route's verifier.
 */
final class AllowanceOption extends CommandSupport {
  @Option(
      names = ChosenAllowances.OPTION,
      paramLabel = "[ROUTE=]AMOUNT",
      description =
          "As verifier, allow each link this many whole tokens in 24 hours. Further payouts wait, and a larger one"
              + " gathers the allowance of several days."
              + " ROUTE is the address of one of a route's contracts. Repeat it for each route"
              + " (default: a tenth of the token's supply; none if the route locks a native token).")
  private List<String> values = List.of();

  /** Returns the chosen allowances. An invalid value is a usage error. */
  ChosenAllowances chosen() {
    Optional<BigDecimal> general = Optional.empty();
    Map<BridgeAddress, BigDecimal> named = new HashMap<>();
    for (String value : values) {
      String given = ChosenAllowances.OPTION + " '" + value + "'";
      int split = value.indexOf('=');
      try {
        BigDecimal amount = Amounts.parse(value.substring(split + 1));
        require(amount.signum() > 0, given + " must be above zero");
        if (split < 0) {
          require(
              general.isEmpty(), given + " is the second amount for all routes: give ROUTE=AMOUNT");
          general = Optional.of(amount);
        } else {
          require(
              named.put(Eip55.parse(value.substring(0, split)), amount) == null,
              given + " is the second amount for that route");
        }
      } catch (IllegalArgumentException invalid) {
        throw usageError(given + ": " + invalid.getMessage());
      }
    }
    return new ChosenAllowances(general, named);
  }
}
