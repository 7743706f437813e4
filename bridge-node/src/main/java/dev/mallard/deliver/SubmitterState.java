package dev.mallard.deliver;

/**
 * Whether this replica submits in its turn, or waits because another replica may be doing so
 * ([DLV-2]). In an {@code UNSURE} state it has missed the start of the turn, and so accepts the
 * chain's next report of who delivers.
 */
enum SubmitterState {
  /** Submits when it is its turn. */
  ACTIVE,
  ACTIVE_UNSURE,
  /** Has just started, and waits: an earlier run or another replica may have a pending delivery. */
  JOINING,
  JOINING_UNSURE,
  /** Another replica delivers in this one's turn: waits as long as that continues. */
  YIELDING,
  YIELDING_UNSURE;

  boolean isActive() {
    return this == ACTIVE || this == ACTIVE_UNSURE;
  }

  boolean isJoining() {
    return this == JOINING || this == JOINING_UNSURE;
  }

  boolean isUnsure() {
    return this == ACTIVE_UNSURE || this == JOINING_UNSURE || this == YIELDING_UNSURE;
  }

  /** The wait is over. */
  SubmitterState resumed() {
    return isUnsure() ? ACTIVE_UNSURE : ACTIVE;
  }

  /** Another replica was faster. */
  SubmitterState beaten() {
    return isUnsure() ? YIELDING_UNSURE : YIELDING;
  }

  /** Another turn has begun, which ends yielding but not joining. */
  SubmitterState inNewTurn(boolean isStartMissed) {
    if (isJoining()) {
      return isStartMissed ? JOINING_UNSURE : JOINING;
    }
    return isStartMissed ? ACTIVE_UNSURE : ACTIVE;
  }
}
