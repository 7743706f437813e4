package dev.mallard.bridge.flow.register;

import dev.mallard.bridge.family.Planner;
import dev.mallard.bridge.family.TokenBridgePort;
import dev.mallard.bridge.family.model.Change;
import dev.mallard.bridge.family.model.token.LocalToken;
import dev.mallard.bridge.family.model.token.Rate;
import dev.mallard.bridge.family.model.token.RateLimit;
import dev.mallard.bridge.family.model.token.TokenId;
import dev.mallard.bridge.family.model.token.Wrapping;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the initial rate limits of tokens, one for each direction of transfer. If {@code setLimit}
 * was ever called for a direction, that direction is left unchanged: another call would reset the
 * used capacity, or restore a limit that was removed on purpose. If the user chooses no limit,
 * {@code setLimit} is called with capacity zero, so that later runs see that choice.
 */
public final class LimitSetup {
  private static final String REMEDY = "`mallard token limit`";

  private final List<Change> changes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Set<Target> planned = new HashSet<>();
  private final Set<Target> skipped = new HashSet<>();

  /** Identifies a rate limit between two chains by its token and the chain that enforces it. */
  public record Target(TokenId token, RsmId chain) {}

  /**
   * One direction in which a token is transferred. The chain {@code to} enforces its limit.
   *
   * @param form the token's form on that chain
   */
  private record Direction(BridgedAsset asset, Planner from, Planner to, Wrapping form) {
    static List<Direction> both(BridgedAsset asset, Planner other) throws IOException {
      return List.of(
          new Direction(asset, asset.origin(), other, asset.formOn(other)),
          new Direction(asset, other, asset.origin(), Wrapping.exact(asset.metadata())));
    }

    Target target() {
      return new Target(asset.id(), to.id());
    }

    boolean isReturn() {
      return to.id().equals(asset.origin().id());
    }

    boolean isInUse() throws IOException {
      TokenBridgePort origin = asset.origin().deployment().tokenBridge();
      RsmId remote = (isReturn() ? from : to).id();
      return origin.escrowed(asset.address(), remote).signum() > 0;
    }

    String label() {
      return (isReturn() ? "returns of " : "arrivals of ")
          + (asset.symbol() + " from " + from.deployment().label());
    }

    String enforcer() {
      return to.deployment().label();
    }

    Change registration() throws IOException {
      return isReturn() ? asset.allowDeposits(from.id()) : asset.registerWrapped(to);
    }

    Change set(Change registration, Rate rate, String description) throws IOException {
      return to.tokenBridge()
          .setFirstLimit(asset.id(), from.id(), form, registration, rate, description);
    }

    boolean canStore(Rate rate) {
      return to.deployment().family().traits().capabilities().tokenRules().canStore(rate);
    }

    /** Converts the user's capacity, if any. It must not round to zero, which means no limit. */
    Optional<Rate> chosen(LimitChoice choice) throws IOException {
      Optional<Rate> rate = choice.capacity().map(form::fromOrigin).map(choice::rate);
      String subject = "the --limit of " + asset.symbol();
      if (rate.isPresent() && rate.get().isNone() && !choice.isNone()) {
        throw new IOException(
            subject
                + " is below "
                + form.metadata().format(BigInteger.ONE)
                + ", its smallest amount on "
                + enforcer());
      }
      if (rate.isPresent() && !canStore(rate.get())) {
        throw new IOException(
            subject
                + " exceeds the maximum rate limit on "
                + enforcer()
                + ": lower it, or raise --limit-refill-hours");
      }
      return rate;
    }

    /** Converts a default capacity, and moves it into the range that the chain accepts. */
    Rate fitted(BigInteger capacity, LimitChoice choice) {
      BigInteger units = form.fromOrigin(capacity).max(BigInteger.ONE);
      while (!canStore(choice.rate(units))) {
        units = units.divide(BigInteger.TEN);
      }
      return choice.rate(units);
    }

    String describe(Rate rate, LimitChoice choice) {
      return rate.isNone()
          ? "set NO rate limit on " + label() + ": a forged transfer would be paid out immediately"
          : "limit " + label() + " to " + choice.describe(form.metadata()::format, rate.capacity());
    }
  }

  /** Fails if either chain cannot set the user's limit. It needs no epoch. */
  static void check(BridgedAsset asset, Planner other, LimitChoice choice) throws IOException {
    for (Direction direction : Direction.both(asset, other)) {
      Optional<Rate> _ = direction.chosen(choice);
    }
  }

  /**
   * Returns the {@code setLimit} calls that are still to be made. Each must run after its token has
   * been registered.
   */
  public List<Change> changes() {
    return List.copyOf(changes);
  }

  /** Returns the {@code setLimit} calls that are still to be made on the given chain. */
  public List<Change> changesOn(RsmId chain) {
    return changes.stream().filter(change -> change.call().chain().id().equals(chain)).toList();
  }

  /**
   * Returns messages for the user about the transfer directions for which no call is planned,
   * although they have no rate limit or a different one than the user chose.
   */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Returns the limits that {@link #changes} set. */
  public Set<Target> planned() {
    return Set.copyOf(planned);
  }

  /**
   * Returns the absent limits that are not planned, although no administrator is known to have
   * chosen that.
   */
  public Set<Target> skipped() {
    return Set.copyOf(skipped);
  }

  /** Plans a token's rate limits in both directions between its origin chain and another chain. */
  public void add(BridgedAsset asset, Planner other, LimitChoice choice) throws IOException {
    for (Direction direction : Direction.both(asset, other)) {
      int before = changes.size();
      add(direction, choice);
      if (changes.size() > before) {
        planned.add(direction.target());
      }
    }
  }

  private void add(Direction direction, LimitChoice choice) throws IOException {

    Change registration = direction.registration();
    Optional<Rate> chosen = direction.chosen(choice);
    if (chosen.isPresent()) {
      // The change is planned first: it notices every call that the check below is too early to
      // see.
      Change change =
          direction.set(registration, chosen.get(), direction.describe(chosen.get(), choice));
      if (!registration.call().isDone() || !isAlreadyDecided(direction, chosen)) {
        changes.add(change);
      }
      return;
    }
    boolean isRegistered = registration.call().isDone();
    if (isRegistered && isAlreadyDecided(direction, chosen)) {
      return;
    }
    DefaultLimit proposed = DefaultLimit.read(direction.asset());
    List<Change> candidates = new ArrayList<>();
    for (BigInteger capacity : proposed.withNeighbours()) {
      Rate rate = direction.fitted(capacity, choice);
      String basis =
          rate.capacity().equals(direction.form().fromOrigin(capacity))
              ? proposed.basis()
              : "the default, moved into this chain's range";
      Change change =
          direction.set(
              registration,
              rate,
              direction.describe(rate, choice) + " (" + basis + "; see --limit)");
      if (change.status().proposal().isPresent()) {
        changes.add(change);
        return;
      }
      candidates.add(change);
    }
    if (isRegistered && direction.isInUse()) {
      skipped.add(direction.target());
      notes.add(
          noLimit(direction)
              + ". The token is in use, so no default is proposed; --limit sets one.");
    } else {
      changes.add(candidates.getFirst());
    }
  }

  /**
   * Returns whether a registered token's rate limit must be left unchanged, because {@code
   * setLimit} was called before or the logs needed to tell are unavailable. In that case it also
   * adds a note for the user if the token has no limit, or a different one than the user chose.
   */
  private boolean isAlreadyDecided(Direction direction, Optional<Rate> chosen) throws IOException {
    TokenBridgePort bridge = direction.to().deployment().tokenBridge();
    Optional<LocalToken> token = bridge.find(direction.asset().id());
    Optional<RateLimit> limit =
        token.isEmpty()
            ? Optional.empty()
            : bridge.limit(token.get().address(), direction.from().id());
    if (limit.isPresent()) {
      if (chosen.isPresent() && !chosen.get().matches(limit)) {
        notes.add(
            ("Note: " + direction.enforcer() + " keeps its limit on " + direction.label() + ", ")
                + TokenSetup.describe(
                    direction.form().metadata(), limit.get().capacity(), limit.get().perSecond())
                + ("; only " + REMEDY + " changes it."));
      }
      return true;
    }
    String none = noLimit(direction);
    try {
      if (bridge.wasLimitSet(direction.asset().id(), direction.from().id())) {
        notes.add(none + ", as its administrator chose; only " + REMEDY + " sets one.");
      } else {
        return false;
      }
    } catch (IOException unread) {
      skipped.add(direction.target());
      notes.add(
          (none + ". None is proposed, because its administrator may have removed one (")
              + (unread.getMessage() + "); " + REMEDY + " sets one."));
    }
    return true;
  }

  private static String noLimit(Direction direction) {
    return "Warning: " + direction.enforcer() + " has no rate limit on " + direction.label();
  }
}
