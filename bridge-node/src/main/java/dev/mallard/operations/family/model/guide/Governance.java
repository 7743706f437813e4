package dev.mallard.operations.family.model.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The governance state of one chain's contracts, such as pending administrator actions and pauses,
 * as a list of warnings ({@link Notice}).
 *
 * @param version the contracts' version
 * @param notices the notices, sorted by kind
 */
public record Governance(String version, List<Notice> notices) {
  public Governance {
    notices = List.copyOf(notices);
  }

  /** The subject of a governance warning ({@link Notice}), in descending order of urgency. */
  public enum Kind {
    /** The administrator has announced that it will replace a remote validator set. */
    REPLACEMENT,
    /**
     * The remote chain has reported that its administrator will replace the validator set that its
     * Inbox trusts for this chain.
     */
    REMOTE_REPLACEMENT,
    /**
     * An announced replacement of a validator set was not carried out in time. The TokenBridge
     * refuses deposits until the announcement is withdrawn.
     */
    LAPSED,
    /**
     * The Inbox is being set back to its last genuine delivery after a forgery, and that is not
     * complete yet.
     */
    REWIND,
    /**
     * A remote validator set that this chain trusts has expired, or is about to. The kind also
     * applies if the newest of this chain's own sets that the remote chain has confirmed has
     * expired.
     */
    EXPIRY,
    /**
     * The range within which the administrator may set a stream's message price has moved in the
     * last 30 days.
     */
    PRICE_RANGE,
    /**
     * A stream's {@code messageGas}, the fixed gas that every message pays for, is far from the
     * value that the Outbox recommends for the two chains' validator sets.
     */
    MESSAGE_GAS,
    /** A contract is paused. */
    PAUSE,
    /** A council proposal is open. */
    PROPOSAL,
    /** The contracts are of a version with known weaknesses. */
    WEAKNESS;

    /** Returns whether this kind concerns the price of the stream to the notice's remote chain. */
    public boolean isAboutPrice() {
      return this == PRICE_RANGE || this == MESSAGE_GAS;
    }

    /** Returns the lower-case name that JSON and metrics use. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A governance event or condition that holders and operators should know about.
   *
   * @param remote the other chain of the connection, if the notice concerns only one connection
   * @param time a time by the chain's clock, whose meaning depends on the kind: when a validator
   *     set replacement or an approved proposal can be executed, when a validator set expires, when
   *     a pause ends, or when an announced replacement lapsed
   * @param text a description without control characters; part of it may be untrusted text from the
   *     author of a council proposal
   */
  public record Notice(Kind kind, Optional<RsmId> remote, Optional<Instant> time, String text) {
    /**
     * A remote validator set's expiry is reported once less than this time remains. A healthy
     * stream renews its validator set much earlier.
     */
    public static final Duration EXPIRY_WARNING = Duration.ofDays(3);

    /** Returns the warning that a remote validator set has expired, or is about to. */
    public static Notice expiry(RsmId remote, Instant end, boolean isExpired) {
      return new Notice(
          Kind.EXPIRY,
          Optional.of(remote),
          Optional.of(end),
          "the validator set of "
              + chainLabel(remote)
              + (isExpired ? " expired at " : " expires at ")
              + end
              + "; once it has expired, no messages are delivered until the administrator replaces"
              + " it");
    }

    /**
     * Returns the warning that a chain's own validator set has expired: the newest set whose
     * arrival the remote chain has confirmed.
     *
     * @param hasTokens whether the connection carries tokens
     */
    public static Notice ownSetExpiry(RsmId chain, RsmId remote, Instant end, boolean hasTokens) {
      return new Notice(
          Kind.EXPIRY,
          Optional.of(remote),
          Optional.of(end),
          ("the last validator set of " + chainLabel(chain) + " that " + chainLabel(remote))
              + (" has confirmed expired at " + end + ", so ")
              + (hasTokens ? "deposits are closed" : "delivery may have stopped")
              + (" until " + chainLabel(remote) + " confirms a later one"));
    }
  }

  /** Returns the governance warnings of the given kind. */
  public List<Notice> of(Kind kind) {
    return notices.stream().filter(notice -> notice.kind() == kind).toList();
  }
}
