package dev.mallard.operations.flow.register;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the administrator's calls that register a token and set its rate limit. */
public final class TokenSetup {
  /** Describes a side effect of setting a limit: the contracts forget how much of it was used. */
  public static final String FULL_CAPACITY = "setting a limit restores its full capacity";

  /** The seconds in a day. Refill rates are stored per second, and shown per day. */
  public static final BigInteger DAY_SECONDS = BigInteger.valueOf(Duration.ofDays(1).toSeconds());

  private static final MathContext REFILL_DIGITS = new MathContext(6);

  private TokenSetup() {}

  /**
   * The planned registration of a token.
   *
   * @param changes for each destination, the call that raises the gas with which transfers are
   *     executed there, if it is too low, and the call that creates the wrapped token; then the
   *     calls that register the token on its origin chain
   */
  public record Addition(BridgedAsset asset, List<Change> changes) {
    public Addition {
      changes = List.copyOf(changes);
    }

    /**
     * Returns whether the token's registration on its origin chain is still to come, and may open
     * deposits to the given chain.
     */
    public boolean opensDepositsTo(RsmId chain) throws IOException {
      TokenBridgePort origin = asset.origin().deployment().tokenBridge();
      return origin.peer(chain).isPresent() && !origin.acceptsDeposits(asset.address(), chain);
    }

    /**
     * Fails if a chain has wrapped the token with other decimals. An EVM chain allows deposits to
     * all its connected chains at once, so this also matters for a chain that the user has not
     * named as a destination.
     */
    public void requireSameDecimals(Deployment chain) throws IOException {
      Optional<TokenMetadata> _ = existing(asset.token(), TokenMetadata.UNKNOWN, chain);
    }
  }

  /**
   * Plans the registration of a token.
   *
   * @param given the user's metadata, which must agree with the token's own and supply any missing
   *     fields
   * @throws IOException if the metadata conflicts or is incomplete, or a chain must first be
   *     connected
   */
  public static Addition planAddition(
      Planner origin, BridgeAddress address, List<Planner> destinations, TokenMetadata given)
      throws IOException {
    OriginToken token = OriginToken.read(origin.deployment(), address);
    TokenMetadata known = given;
    for (Planner destination : destinations) {
      origin.deployment().tokenBridge().requireCanRegister(destination.deployment().file());
      destination.deployment().tokenBridge().requireCanRegister(origin.deployment().file());
      known = known.or(existing(token, given, destination.deployment()).orElse(known));
    }
    BridgedAsset asset =
        BridgedAsset.read(origin, token, token.complete(given.or(token.reported()).or(known)));
    List<Change> changes = new ArrayList<>();
    Map<String, Change> deposits = new LinkedHashMap<>();
    for (Planner destination : destinations) {
      raiseArrivalGas(origin, destination.deployment()).ifPresent(changes::add);
      raiseArrivalGas(destination, origin.deployment()).ifPresent(changes::add);
      changes.add(asset.registerWrapped(destination));
      Change allowance = asset.allowDeposits(destination.id());
      deposits.putIfAbsent(allowance.call().description(), allowance);
    }
    changes.addAll(deposits.values());
    return new Addition(asset, changes);
  }

  /**
   * Returns the call that gives transfers the gas that a destination needs, now and after its
   * scheduled forks. Returns empty if they get at least that much.
   */
  static Optional<Change> raiseArrivalGas(Planner source, Deployment destination)
      throws IOException {
    ArrivalTarget target =
        ArrivalTarget.atLeast(
            destination.inbox().gasNeedsAhead().arrivalGas(Carrier.Kind.TOKEN_BRIDGE));
    return target.isMetBy(source.deployment().tokenBridge().arrivalGas(destination.id()))
        ? Optional.empty()
        : Optional.of(source.tokenBridge().setArrivalGas(destination.id(), target));
  }

  /**
   * Returns the metadata of the wrapped token on a destination, if it already exists. That metadata
   * is permanent, so this method throws if it conflicts with the original token's decimals or with
   * {@code given}.
   */
  private static Optional<TokenMetadata> existing(
      OriginToken token, TokenMetadata given, Deployment destination) throws IOException {
    Optional<LocalToken> wrapped = destination.tokenBridge().find(token.id());
    if (wrapped.isEmpty()) {
      return Optional.empty();
    }
    TokenMetadata found = wrapped.get().unscaled();
    Optional<String> mismatch =
        token
            .decimalsMismatch(wrapped.get())
            .or(() ->
                destination
                    .family()
                    .traits()
                    .tokenRules()
                    .shorten(given)
                    .mismatch(found, "this command"));
    if (mismatch.isPresent()) {
      throw new IOException(
          ("the wrapped token on " + destination.label() + " permanently has ") + mismatch.get());
    }
    return Optional.of(found);
  }

  /**
   * Returns the call that sets a token's rate limit on chain {@code to}, for transfers from chain
   * {@code from}. The token must exist on both.
   */
  public static Change setLimit(
      TokenCatalog.Entry token, ChainDescriptor from, Planner to, Rate rate) throws IOException {
    TokenMetadata unit = token.unitOn(to.id());
    String arrivals = "arrivals of " + unit.symbol() + " from " + from.label();
    return to.tokenBridge()
        .setLimit(
            token.at(to.id()).orElseThrow(),
            from.id(),
            rate,
            rate.isNone()
                ? "remove the limit on " + arrivals
                : "limit "
                    + arrivals
                    + " to "
                    + describe(unit, rate.capacity(), rate.perSecond())
                    + "; "
                    + FULL_CAPACITY);
  }

  /**
   * Describes a rate limit's capacity and daily refill in whole tokens. The contract stores a rate
   * per second, so the daily refill is rarely a round number, and is shown with six significant
   * digits.
   */
  public static String describe(TokenMetadata token, BigInteger capacity, BigInteger perSecond) {
    BigInteger perDay = perSecond.multiply(DAY_SECONDS);
    BigInteger shown = new BigDecimal(perDay).round(REFILL_DIGITS).toBigInteger();
    return token.format(capacity)
        + " at once, refilled by "
        + (shown.equals(perDay) ? "" : "about ")
        + token.format(shown)
        + " a day";
  }

  /** Describes a rate limit with its unused capacity, or its absence. */
  public static String describe(TokenMetadata token, Optional<RateLimit> limit) {
    if (limit.isEmpty()) {
      return "none";
    }
    RateLimit set = limit.get();
    return describe(token, set.capacity(), set.perSecond())
        + ("; " + token.brief(set.room()) + " available");
  }
}
