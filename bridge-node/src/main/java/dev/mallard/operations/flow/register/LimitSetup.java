package dev.mallard.operations.flow.register;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans the initial rate limits of tokens, one for each direction of transfer. An existing limit is
 * left unchanged, because another call would reset the used capacity. A direction without a limit
 * needs the user's choice, unless an earlier choice of no limit is on record: that is a call of
 * {@code setLimit} with capacity zero.
 */
public final class LimitSetup {

  private final List<Change> changes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** Signals, before any transaction, that the user must choose a token's limit. */
  public static final class Unchosen extends Refusal {
    private static final long serialVersionUID = 1L;

    private Unchosen(Direction direction) {
      super(
          (direction.enforcer() + " needs a rate limit on " + direction.label())
              + ": give --limit N, the tokens that may be paid out at once. A forgery can take"
              + " that many, so keep it well below the escrow that you expect");
    }
  }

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

    boolean isReturn() {
      return to.id().equals(asset.origin().id());
    }

    /** Returns the limit of a registered token. */
    Optional<RateLimit> limit() throws IOException {
      TokenBridgePort bridge = to.deployment().tokenBridge();
      Optional<LocalToken> token = bridge.find(asset.id());
      return token.isEmpty() ? Optional.empty() : bridge.limit(token.get().address(), from.id());
    }

    /** Returns whether a registered token's limit was ever set, or empty if the RPC cannot tell. */
    Optional<Boolean> wasLimitSet() {
      try {
        return Optional.of(to.deployment().tokenBridge().wasLimitSet(asset.id(), from.id()));
      } catch (IOException pruned) {
        return Optional.empty();
      }
    }

    /** Fails unless the direction has a limit, or is known to have none by choice. */
    void requireDecided() throws IOException {
      if (!registration().call().isDone() || (limit().isEmpty() && !wasLimitSet().orElse(false))) {
        throw new Unchosen(this);
      }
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
      return to.deployment().family().traits().tokenRules().canStore(rate);
    }

    /**
     * Converts the capacity that the user has chosen into a rate limit in the unit of the chain
     * that enforces it. Returns empty if the user gave no capacity.
     */
    Optional<Rate> chosen(LimitChoice choice) throws IOException {
      if (choice.capacity().isEmpty()) {
        return Optional.empty();
      }
      String subject = "the --limit of " + asset.symbol();
      Rate rate =
          choice.rate(
              form.fromOrigin(choice.capacity().get()),
              form.metadata().decimals().orElse(0),
              subject + " on " + enforcer());
      if (!canStore(rate)) {
        throw new IOException(
            subject
                + " exceeds the maximum rate limit on "
                + enforcer()
                + ": lower it, or raise --limit-refill-hours");
      }
      return Optional.of(rate);
    }

    String describe(Rate rate, LimitChoice choice) {
      return rate.isNone()
          ? "set NO rate limit on " + label() + ": a forged transfer would be paid out immediately"
          : "limit " + label() + " to " + choice.describe(form.metadata()::format, rate.capacity());
    }
  }

  /**
   * Fails if either chain cannot set the user's limit, or needs a limit that the user has not
   * given. It works even before the chains' first epochs have begun.
   */
  static void check(BridgedAsset asset, Planner other, LimitChoice choice) throws IOException {
    for (Direction direction : Direction.both(asset, other)) {
      if (direction.chosen(choice).isEmpty()) {
        direction.requireDecided();
      }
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

  /** Plans a token's rate limits in both directions between its origin chain and another chain. */
  public void add(BridgedAsset asset, Planner other, LimitChoice choice) throws IOException {
    for (Direction direction : Direction.both(asset, other)) {
      add(direction, choice);
    }
  }

  private void add(Direction direction, LimitChoice choice) throws IOException {
    Optional<Rate> chosen = direction.chosen(choice);
    if (chosen.isEmpty()) {
      direction.requireDecided();
      if (direction.limit().isEmpty()) {
        notes.add(noLimit(direction) + ", as its administrator chose.");
      }
      return;
    }
    Rate rate = chosen.get();
    Change registration = direction.registration();
    // The change is created before the reads below, because it searches for setLimit calls only
    // from the block of its creation on. If another run sets the limit too late for those reads to
    // see it, the change therefore still finds that call.
    Change change = direction.set(registration, rate, direction.describe(rate, choice));
    if (!registration.call().isDone()) {
      changes.add(change);
      return;
    }
    Optional<RateLimit> limit = direction.limit();
    if (limit.isPresent()) {
      if (!rate.matches(limit)) {
        keep(direction, limit.get(), rate, change.hasRole());
      }
    } else if (rate.isNone() && direction.wasLimitSet().orElse(true)) {
      // No call is planned if the logs cannot tell whether "no limit" is already recorded.
      // Otherwise each repeat would pay to record that choice again.
      notes.add(noLimit(direction) + ".");
    } else {
      changes.add(change);
    }
  }

  /**
   * Tells the user that an existing limit stays, although it differs from the chosen one. Fails
   * instead if its capacity is higher than the chosen one, and the user's account may change it.
   */
  private void keep(Direction direction, RateLimit limit, Rate chosen, boolean hasRole)
      throws Refusal {
    String kept =
        (direction.enforcer() + " keeps its limit on " + direction.label() + ", ")
            + TokenSetup.describe(direction.form().metadata(), limit.capacity(), limit.perSecond())
            + "; only `mallard token limit` changes it";
    if (hasRole && !chosen.isNone() && chosen.capacity().compareTo(limit.capacity()) < 0) {
      throw new Refusal(kept + ". Run that command, or omit this token's --limit");
    }
    notes.add("Note: " + kept + ".");
  }

  private static String noLimit(Direction direction) {
    return "Warning: " + direction.enforcer() + " has no rate limit on " + direction.label();
  }
}
