package dev.mallard.watcher.route;

import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The token supply and the waiting payouts of each token route's contract, as a quorum of endpoints
 * last showed them. Thread-safe.
 */
public final class RouteSupplies {
  private final Map<Contract, Supply> known = new ConcurrentHashMap<>();
  private final Map<Link, BigInteger> waiting = new ConcurrentHashMap<>();
  private final Map<Link, BigInteger> payable = new ConcurrentHashMap<>();
  private volatile boolean isNeeded;

  private record Contract(RsmId chain, BridgeAddress address) {}

  private record Link(Contract contract, RsmId source) {
    Link(StreamId stream, BridgeAddress address) {
      this(new Contract(stream.destination(), address), stream.source());
    }
  }

  private record Supply(RouteView.Token token, BigInteger units) {
    BigDecimal tokens(BigInteger more) {
      return new BigDecimal(units.add(more), token.custody().decimals());
    }
  }

  /**
   * The totals of a route over all its chains.
   *
   * @param supply in whole tokens; empty while a part of it is unknown
   */
  public record Route(List<RouteView.Token> contracts, Optional<BigDecimal> supply) {}

  /**
   * Records that the watcher is a route's verifier. It must then read the supplies of all route
   * contracts, because the default daily allowance depends on a route's total supply.
   */
  public void need() {
    isNeeded = true;
  }

  public boolean isNeeded() {
    return isNeeded;
  }

  /** Records the {@link RouteView.Funds#supply} of a route's contract. */
  public void put(RsmId chain, BridgeAddress address, RouteView.Token token, BigInteger units) {
    known.put(new Contract(chain, address), new Supply(token, units));
  }

  /**
   * Records the sum of a contract's genuine waiting payouts from one source chain: its {@link
   * PayoutBacklog#genuineTotal}.
   */
  public void putWaiting(StreamId stream, BridgeAddress address, BigInteger units) {
    waiting.put(new Link(stream, address), units);
  }

  /**
   * Records the sum of a contract's waiting payouts from one source chain that need no verifier.
   * Returns that sum over all of the contract's source chains.
   */
  public BigInteger putPayable(StreamId stream, BridgeAddress address, BigInteger units) {
    Link link = new Link(stream, address);
    payable.put(link, units);
    return payable.entrySet().stream()
        .filter(one -> one.getKey().contract().equals(link.contract()))
        .map(Map.Entry::getValue)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Returns the totals of the token route to which a contract belongs. If one of the route's
   * contracts locks the token, the supply is the one on that chain. Otherwise it is the sum over
   * all chains, plus the waiting payouts, whose tokens are burned and not yet minted.
   */
  public Route routeOf(RsmId chain, BridgeAddress address) {
    List<Contract> contracts = new ArrayList<>(List.of(new Contract(chain, address)));
    List<RouteView.Token> tokens = new ArrayList<>();
    Optional<BigDecimal> atLock = Optional.empty();
    BigDecimal sum = BigDecimal.ZERO;
    boolean isComplete = true;
    for (int i = 0; i < contracts.size(); i++) {
      Supply supply = known.get(contracts.get(i));
      if (supply == null) {
        isComplete = false;
        continue;
      }
      tokens.add(supply.token());
      if (supply.token().custody().mode() == RouteMode.LOCK && atLock.isEmpty()) {
        atLock = Optional.of(supply.tokens(BigInteger.ZERO));
      }
      BigInteger unminted = BigInteger.ZERO;
      for (Map.Entry<RsmId, BridgeAddress> link : supply.token().peers().entrySet()) {
        Link incoming = new Link(contracts.get(i), link.getKey());
        isComplete &= waiting.containsKey(incoming);
        unminted = unminted.add(waiting.getOrDefault(incoming, BigInteger.ZERO));
        Contract peer = new Contract(link.getKey(), link.getValue());
        if (!contracts.contains(peer)) {
          contracts.add(peer);
        }
      }
      sum = sum.add(supply.tokens(unminted));
    }
    return new Route(tokens, atLock.isEmpty() && isComplete ? Optional.of(sum) : atLock);
  }
}
