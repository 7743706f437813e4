package dev.mallard.guide;

import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What the administrator and the guardian of one chain's contracts have begun.
 *
 * @param version of the contracts
 * @param notices in the order of their kinds
 */
public record Governance(String version, List<Notice> notices) {
  public Governance {
    notices = List.copyOf(notices);
  }

  /** What a notice is about, the most urgent first. */
  public enum Kind {
    /** The administrator has announced that it will replace a remote validator set. */
    REPLACEMENT,
    /** The remote chain has reported that its administrator will replace this chain's set. */
    REMOTE_REPLACEMENT,
    /** An announcement was not used in time. It keeps deposits closed until it is withdrawn. */
    LAPSED,
    /** The Inbox is being rewound after a replacement. */
    REWIND,
    /** A remote validator set has expired, or is about to. */
    EXPIRY,
    /** The price range of a stream has moved in the last 30 days. */
    PRICE_RANGE,
    /** A stream's {@code messageGas} is far from what the two validator sets need. */
    MESSAGE_GAS,
    /** A contract is paused. */
    PAUSE,
    /** A council proposal is open. */
    PROPOSAL,
    /** The contracts are of a version with known weaknesses. */
    WEAKNESS;

    /** Whether it concerns the price of the stream to the notice's remote chain. */
    public boolean isAboutPrice() {
      return this == PRICE_RANGE || this == MESSAGE_GAS;
    }

    /** As JSON and metrics spell it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One thing that holders and operators should know.
   *
   * @param remote the other chain of the connection, if it concerns only one
   * @param time by the chain's clock: when a replacement or an approved proposal becomes possible,
   *     a set expires, a pause ends, or an announcement lapsed
   * @param text without control characters; a proposer may have chosen a part of it
   */
  public record Notice(Kind kind, Optional<RsmId> remote, Optional<Instant> time, String text) {}

  /** The notices of one kind. */
  public List<Notice> of(Kind kind) {
    return notices.stream().filter(notice -> notice.kind() == kind).toList();
  }
}
