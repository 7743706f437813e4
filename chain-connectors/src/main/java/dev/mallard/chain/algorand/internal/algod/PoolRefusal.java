package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.tx.TransactionId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells apart the reasons for which algod's pool refuses a group, which all have the HTTP status
 * 400. The patterns match from the start, because a failing application chooses part of the text.
 */
enum PoolRefusal {
  /** The pool is full, congested or not running, and has not evaluated the group. */
  BUSY,

  /** The group's first valid round is ahead of this algod, which may be a lagging backend. */
  EARLY,
  /** The pool also says this about a group that it, or a block, already holds. */
  MAYBE_REPEATED,
  FAILED;

  private static final String PREFIX = "(TransactionPool\\.\\w+: )*";

  private static final Pattern BUSY_REASON =
      Pattern.compile(
          PREFIX
              + "(transaction pool has reached capacity|transaction pool is shutting down"
              + "|no pending block evaluator|fee \\{?\\d+}? below threshold)");

  private static final Pattern REPEATED_REASON =
      Pattern.compile(
          PREFIX
              + "(transaction already in ledger|transaction \\w+ using an overlapping lease|txn dead)");

  private static final Pattern ROUNDS =
      Pattern.compile(
          PREFIX + "txn dead: round (?<next>\\d{1,18}) outside of (?<first>\\d{1,18})--");

  /** Returns whether the reason says that the pool or a block holds this very transaction. */
  static boolean isRepeatOf(TransactionId id, String reason) {
    return reason.matches(PREFIX + "transaction already in ledger: " + id);
  }

  static PoolRefusal of(String reason) {
    Matcher rounds = ROUNDS.matcher(reason);
    if (rounds.lookingAt()
        && Long.parseLong(rounds.group("next")) < Long.parseLong(rounds.group("first"))) {
      return EARLY;
    }
    if (BUSY_REASON.matcher(reason).lookingAt()) {
      return BUSY;
    }
    return REPEATED_REASON.matcher(reason).lookingAt() ? MAYBE_REPEATED : FAILED;
  }
}
