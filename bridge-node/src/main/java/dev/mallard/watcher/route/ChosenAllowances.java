package dev.mallard.watcher.route;

import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * The daily allowances that the operator has chosen, in whole tokens.
 *
 * @param general for the routes that are not named
 * @param named by the address of any of a route's contracts
 */
public record ChosenAllowances(Optional<BigDecimal> general, Map<BridgeAddress, BigDecimal> named) {
  public static final String OPTION = "--daily-allowance";
  public static final ChosenAllowances NONE = new ChosenAllowances(Optional.empty(), Map.of());

  public ChosenAllowances {
    named = Map.copyOf(named);
  }

  /** Returns a contract's own allowance, or else the lowest of its peers'. */
  public Optional<BigDecimal> namedFor(BridgeAddress contract, Collection<BridgeAddress> peers) {
    return Optional.ofNullable(named.get(contract))
        .or(() ->
            peers.stream()
                .filter(named::containsKey)
                .map(named::get)
                .min(Comparator.naturalOrder()));
  }
}
