package dev.mallard.watcher.route;

import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * The operator's limits on how many whole tokens the watcher confirms per day for a token route.
 *
 * @param general the limit for the routes that are not in {@code named}
 * @param named the limits of single routes, by the address of any of a route's contracts
 */
public record ChosenAllowances(Optional<BigDecimal> general, Map<BridgeAddress, BigDecimal> named) {
  public static final String OPTION = "--daily-allowance";
  public static final ChosenAllowances NONE = new ChosenAllowances(Optional.empty(), Map.of());

  public ChosenAllowances {
    named = Map.copyOf(named);
  }

  /**
   * Returns the allowance that was given for a contract's address, or else the lowest one given for
   * its counterparts on other chains.
   */
  public Optional<BigDecimal> namedFor(BridgeAddress contract, Collection<BridgeAddress> peers) {
    return Optional.ofNullable(named.get(contract))
        .or(() ->
            peers.stream()
                .filter(named::containsKey)
                .map(named::get)
                .min(Comparator.naturalOrder()));
  }
}
