package dev.mallard.watch.route;

import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The supply that a quorum has last shown at each listed route's contract. Thread-safe. */
public final class RouteSupplies {
  private final Map<Contract, Supply> known = new ConcurrentHashMap<>();

  private record Contract(RsmId chain, BridgeAddress address) {}

  private record Supply(RouteView.Token token, BigInteger units) {
    BigDecimal tokens() {
      return new BigDecimal(units, token.custody().decimals());
    }
  }

  /**
   * The supply of a whole route, in whole tokens.
   *
   * @param isLockedBalance whether it is the balance of a native lock, which only deposits raise
   */
  public record Total(BigDecimal tokens, boolean isLockedBalance) {}

  /** Notes a contract's {@link RouteView.Funds#supply}. */
  public void put(RsmId chain, BridgeAddress address, RouteView.Token token, BigInteger units) {
    known.put(new Contract(chain, address), new Supply(token, units));
  }

  /**
   * Returns the supply at the lock of a contract's route or, without a lock, the sum over its
   * chains. Returns empty while a part of that is unknown.
   */
  public Optional<Total> total(RsmId chain, BridgeAddress address) {
    List<Contract> contracts = new ArrayList<>(List.of(new Contract(chain, address)));
    Optional<BigDecimal> sum = Optional.of(BigDecimal.ZERO);
    for (int i = 0; i < contracts.size(); i++) {
      Supply supply = known.get(contracts.get(i));
      if (supply == null) {
        sum = Optional.empty();
      } else if (supply.token().custody().mode() == RouteMode.LOCK) {
        return Optional.of(new Total(supply.tokens(), supply.token().custody().isNative()));
      } else {
        sum = sum.map(supply.tokens()::add);
        supply.token().peers().entrySet().stream()
            .map(peer -> new Contract(peer.getKey(), peer.getValue()))
            .filter(peer -> !contracts.contains(peer))
            .toList()
            .forEach(contracts::add);
      }
    }
    return sum.map(tokens -> new Total(tokens, /* isLockedBalance= */ false));
  }
}
