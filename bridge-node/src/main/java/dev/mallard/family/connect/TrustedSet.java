package dev.mallard.family.connect;

import dev.mallard.chain.ledger.NamedTable;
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
public record TrustedSet(State state, BigInteger epoch, BigInteger firstEpoch) {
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

  /** Returns whether the stream's first validator set must still be registered in the Inbox. */
  public boolean needsRegistration() {
    return state == State.MISSING || state == State.STALE;
  }

  /**
   * Returns whether each Inbox holds a genuine, unexpired validator set that can certify the other
   * chain's next entries.
   */
  public static boolean areBothValid(ChainView one, ChainView other) throws IOException {
    return read(other, one).state() == State.RIGHT && read(one, other).state() == State.RIGHT;
  }

  /**
   * Reads the Inbox's set and checks it against the source. The destination is read first, so that
   * any set that it holds already exists on the source.
   */
  public static TrustedSet read(ChainView source, ChainView destination) throws IOException {
    Optional<HeldSet> found = destination.heldSet(source.id());
    BigInteger first =
        source.opening(destination.id()).map(ChainView.Opening::firstEpoch).orElse(BigInteger.ZERO);
    if (found.isEmpty()) {
      return new TrustedSet(State.MISSING, BigInteger.ZERO, first);
    }
    HeldSet held = found.get();
    Optional<NamedTable> genuine = source.validatorSet(held.epoch());
    State state;
    if (genuine.isEmpty()) {
      // A registry may delete a set, but only after it has expired.
      boolean isDeleted = held.epoch().compareTo(source.epoch()) < 0 && isPast(source, held.end());
      state = isDeleted && isPast(destination, held.end()) ? State.EXPIRED : State.FOREIGN;
    } else if (!isGenuine(destination, held, genuine.get())) {
      state = State.FOREIGN;
    } else if (first.signum() == 0) {
      state = State.PROVISIONAL;
    } else if (!held.epoch().equals(first)
        && destination.accepted(source.id()).count().signum() == 0
        && !isReplacement(source, destination, held.epoch(), first)) {
      state = State.STALE;
    } else {
      state = isPast(destination, held.end()) ? State.EXPIRED : State.RIGHT;
    }
    return new TrustedSet(state, held.epoch(), first);
  }

  /**
   * Returns whether the Inbox holds the source's set. A later expiry is rejected, because the Inbox
   * could then trust keys whose stake has unbonded. An earlier expiry could let the administrator
   * replace the expired set while holders cannot withdraw. It is therefore accepted only if it
   * results from the Inbox's own cap on the trusting period.
   */
  private static boolean isGenuine(ChainView destination, HeldSet held, NamedTable genuine)
      throws IOException {
    int order = held.end().compareTo(BigInteger.valueOf(genuine.endSeconds()));
    return held.members().equals(HeldSet.Members.of(genuine.table()))
        && (order == 0
            || (order < 0
                && destination.isCapped(genuine.table().rsm(), held, genuine.endSeconds())));
  }

  /**
   * Returns whether the Inbox's validator set, of {@code epoch}, has replaced the set of the
   * stream's {@code first} epoch. A replacement set may also certify entries that were sent before
   * its epoch ([EPOCH-8]).
   */
  private static boolean isReplacement(
      ChainView source, ChainView destination, BigInteger epoch, BigInteger first)
      throws IOException {
    if (epoch.compareTo(first) < 0) {
      return false;
    }
    Optional<BigInteger> replacements = destination.replacements(source.id());
    if (replacements.isPresent()) {
      return replacements.get().signum() > 0;
    }
    Optional<NamedTable> replaced = source.validatorSet(first);
    return replaced.isPresent()
        && isPast(destination, BigInteger.valueOf(replaced.get().endSeconds()));
  }

  private static boolean isPast(ChainView deployment, BigInteger seconds) throws IOException {
    return deployment.now().compareTo(seconds) > 0;
  }
}
