package dev.mallard.operations.flow.connect;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.trust.TrustedSet;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The validator set that a destination's Inbox holds for a source, checked against the source's own
 * contracts.
 *
 * @param epoch the epoch of the set in the Inbox; zero if the Inbox has none
 * @param firstEpoch the epoch in which the source's stream begins; zero while the stream is not
 *     open
 */
public record SetVerdict(State state, BigInteger epoch, BigInteger firstEpoch) {
  /** How the Inbox's validator set relates to the source's registry. */
  public enum State {
    /** The Inbox has no validator set for the source. */
    MISSING,
    /**
     * The Inbox holds a genuine validator set, but the source has not opened its stream yet. The
     * stream may begin in a later epoch, and then needs a different set.
     */
    PROVISIONAL,
    /**
     * The Inbox's validator set cannot certify the stream's first entries, because the stream
     * begins in a different epoch. Nothing has been delivered yet.
     */
    STALE,
    /**
     * The Inbox's validator set is not one that the source's StakeRegistry has recorded: its epoch
     * is unknown, or its keys, stakes, fault bounds or expiry differ.
     */
    FOREIGN,
    /**
     * The Inbox's validator set matches the source's registry, but its trusting period has ended.
     */
    EXPIRED,
    /**
     * The Inbox's validator set matches the source's registry, and can certify the source's next
     * entries.
     */
    RIGHT
  }

  /** Returns whether the Inbox trusts a validator set that the source never had in that epoch. */
  public static boolean isForged(Deployment source, Deployment destination) throws IOException {
    return read(source, destination).state() == State.FOREIGN;
  }

  /** Returns whether the stream's first validator set must still be registered in the Inbox. */
  public boolean needsRegistration() {
    return state == State.MISSING || state == State.STALE;
  }

  /**
   * Returns whether each Inbox holds a genuine, unexpired validator set that can certify the other
   * chain's next entries.
   */
  public static boolean areBothValid(Deployment one, Deployment other) throws IOException {
    return read(other, one).state() == State.RIGHT && read(one, other).state() == State.RIGHT;
  }

  /**
   * Reads the Inbox's set and checks it against the source. The destination is read first, so that
   * any set that it holds already exists on the source.
   */
  public static SetVerdict read(Deployment source, Deployment destination) throws IOException {
    Optional<TrustedSet> found = destination.inbox().trustedSet(source.id());
    BigInteger first =
        source.outbox().opening(destination.id()).map(Opening::firstEpoch).orElse(BigInteger.ZERO);
    if (found.isEmpty()) {
      return new SetVerdict(State.MISSING, BigInteger.ZERO, first);
    }
    TrustedSet held = found.get();
    Optional<NamedTable> genuine = source.registry().validatorSet(held.epoch());
    State state;
    if (genuine.isEmpty()) {
      // A registry may delete a set, but only after it has expired.
      boolean isDeleted =
          held.epoch().compareTo(source.registry().epoch()) < 0 && held.isExpiredAt(source.time());
      state = isDeleted && held.isExpiredAt(destination.time()) ? State.EXPIRED : State.FOREIGN;
    } else if (!isGenuine(destination, held, genuine.get())) {
      state = State.FOREIGN;
    } else if (first.signum() == 0) {
      state = State.PROVISIONAL;
    } else if (!held.epoch().equals(first)
        && destination.inbox().stream(source.id()).accepted().count() == 0
        && !isReplacement(source, destination, held.epoch(), first)) {
      state = State.STALE;
    } else {
      state = held.isExpiredAt(destination.time()) ? State.EXPIRED : State.RIGHT;
    }
    return new SetVerdict(state, held.epoch(), first);
  }

  /**
   * Returns whether the validator set in the Inbox equals the source's genuine set, and has an
   * acceptable expiry. A later expiry than the genuine one is rejected, because the Inbox could
   * then trust keys whose stake has unbonded. An earlier expiry could let the administrator replace
   * the expired set while holders cannot withdraw. It is therefore accepted only if the Inbox has
   * shortened it to the longest time for which it trusts any set.
   */
  private static boolean isGenuine(Deployment destination, TrustedSet held, NamedTable genuine)
      throws IOException {
    int order = held.end().compareTo(BigInteger.valueOf(genuine.endSeconds()));
    return held.matches(genuine.table())
        && (order == 0
            || (order < 0
                && destination
                    .inbox()
                    .isCapped(genuine.table().rsm(), held, genuine.endSeconds())));
  }

  /**
   * Returns whether the Inbox's validator set, of {@code epoch}, has replaced the set of the
   * stream's {@code first} epoch. A replacement set may also certify entries that were sent before
   * its epoch ([EPOCH-8]).
   */
  private static boolean isReplacement(
      Deployment source, Deployment destination, BigInteger epoch, BigInteger first)
      throws IOException {
    if (epoch.compareTo(first) < 0) {
      return false;
    }
    Optional<BigInteger> replacements = destination.inbox().setHistory(source.id()).replacements();
    if (replacements.isPresent()) {
      return replacements.get().signum() > 0;
    }
    Optional<NamedTable> replaced = source.registry().validatorSet(first);
    return replaced.isPresent()
        && destination.time().getEpochSecond() > replaced.get().endSeconds();
  }
}
