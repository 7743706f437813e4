package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.route.RouteRoles;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the tokens that a route has locked on one chain cover the token's supply on its other
 * chains. The holders of an unbacked supply could take the tokens that others have locked.
 */
final class RouteBacking {
  private static final String UNCHECKED = "the backing of the token's supply cannot be checked: ";

  private RouteBacking() {}

  /**
   * Refuses a supply that locked tokens do not cover. It checks only if the locking contract, or a
   * token that already has a supply, is about to join the route.
   *
   * @param planned all of the route's chains whose files the command has
   */
  static void require(KnownChains chains, LinkedRoute route, Collection<WantedEnd> planned)
      throws IOException {
    Optional<WantedEnd> lock = planned.stream().filter(WantedEnd::locks).findFirst();
    if (lock.isEmpty() && route.lockingChains().isEmpty()) {
      return;
    }
    SequencedMap<WantedEnd, BigDecimal> supplies = supplies(chains, route, planned);
    if (Stream.concat(lock.stream(), supplies.keySet().stream())
        .noneMatch(end -> isUnused(route, end))) {
      return;
    }
    if (!route.unverified().isEmpty()) {
      throw new Refusal(UNCHECKED + route.unverified().getFirst());
    }
    WantedEnd locking = lock.orElseThrow();
    RouteEnd deployed = route.byChain().get(locking.chain());
    BigInteger balance = balanceOf(deployed);
    // Tokens in flight are in no chain's supply, but the locked tokens must cover them too.
    OpenTransfers open = OpenTransfers.of(chains.all(), route, RouteBounds.ALL);
    if (!open.unverified().isEmpty()) {
      throw new Refusal(UNCHECKED + open.unverified().getFirst());
    }
    if (!supplies.equals(supplies(chains, route, planned))
        || !balance.equals(balanceOf(deployed))) {
      throw new Refusal(
          UNCHECKED
              + "tokens have moved meanwhile. Repeat this command, if need be during a `mallard route pause`");
    }
    int decimals = locking.custody().decimals();
    BigInteger missing =
        Stream.concat(supplies.values().stream(), open.amounts().values().stream())
            .reduce(BigDecimal.ZERO, BigDecimal::add)
            .setScale(decimals, RoundingMode.UP)
            .unscaledValue()
            .subtract(balance);
    if (missing.signum() > 0) {
      List<String> holding = new ArrayList<>();
      supplies.keySet().forEach(end -> holding.add("on " + chainLabel(end.chain())));
      if (!open.amounts().isEmpty()) {
        holding.add("in open transfers");
      }
      throw new Refusal(
          ("the token " + String.join(" and ", holding) + " already has a supply, of which no")
              + (" locked token backs " + Amounts.format(missing, decimals))
              + ". Its holders could take the locked tokens of others. "
              + remedy(locking, deployed));
    }
  }

  /**
   * Returns the supply, in whole tokens, on each chain that has any, except the chain that locks
   * the token.
   */
  private static SequencedMap<WantedEnd, BigDecimal> supplies(
      KnownChains chains, LinkedRoute route, Collection<WantedEnd> planned) throws IOException {
    SequencedMap<WantedEnd, BigDecimal> supplies = new LinkedHashMap<>();
    for (WantedEnd end : planned) {
      BigInteger units = end.locks() ? BigInteger.ZERO : supplyOf(chains, route, end);
      if (units.signum() > 0) {
        supplies.put(end, new BigDecimal(units, end.custody().decimals()));
      }
    }
    return supplies;
  }

  private static BigInteger balanceOf(@Nullable RouteEnd lock) throws IOException {
    return lock == null ? BigInteger.ZERO : lock.contract().balance();
  }

  private static boolean isUnused(LinkedRoute route, WantedEnd end) {
    RouteEnd deployed = route.byChain().get(end.chain());
    return deployed == null || !deployed.isUsed();
  }

  private static BigInteger supplyOf(KnownChains chains, LinkedRoute route, WantedEnd end)
      throws IOException {
    RouteEnd deployed = route.byChain().get(end.chain());
    if (deployed != null) {
      return deployed.contract().supply();
    }
    return end.holdsExistingToken()
        ? chains.open(end.chain()).read(new Erc20Reader(end.custody().token()).totalSupply())
        : BigInteger.ZERO;
  }

  private static String remedy(WantedEnd lock, @Nullable RouteEnd deployed) {
    if (lock.custody().isNative()) {
      return "A lock of the native token cannot be funded, so use --reserve in place of --lock";
    }
    if (deployed != null) {
      return "To back it, send that many tokens irreversibly to the lock "
          + deployed.label()
          + ", and repeat this command";
    }
    RouteRoles roles = lock.roles();
    return "Use --mint on every chain, or back the supply. For that, first deploy only the lock with"
        + (" `mallard route deploy --lock " + lock.chain() + "=")
        + (Eip55.checksummed(lock.custody().token())
            + " --issuer "
            + Eip55.checksummed(roles.issuer()))
        + roles.guardian().map(one -> " --guardian " + Eip55.checksummed(one)).orElse("")
        + roles.verifier().map(one -> " --verifier " + Eip55.checksummed(one)).orElse("")
        + "`, and then repeat this command";
  }
}
