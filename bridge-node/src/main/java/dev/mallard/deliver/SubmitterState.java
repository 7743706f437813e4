package dev.mallard.deliver;

/**
 * Whether this replica submits in its turn, or waits because another replica may be submitting
 * ([DLV-2]). In an {@code UNSURE} state the replica has missed the start of the turn, and so adopts
 * the sender of the next delivery on chain as the submitter.
 */
enum SubmitterState {
  /** The replica submits when it is its turn. */
  ACTIVE,
  ACTIVE_UNSURE,
  /**
   * The replica has just started, and waits because its previous run or another replica may have a
   * pending delivery.
   */
  JOINING,
  JOINING_UNSURE,
  /**
   * Another replica is delivering in this replica's turn; this replica waits as long as that
   * continues.
   */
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

  /** Returns the state after a wait has ended. */
  SubmitterState resumed() {
    return isUnsure() ? ACTIVE_UNSURE : ACTIVE;
  }

  /** Returns the state after another replica has delivered first. */
  SubmitterState preempted() {
    return isUnsure() ? YIELDING_UNSURE : YIELDING;
  }

  /** Returns the state at the start of a new turn, which ends yielding but not joining. */
  SubmitterState inNewTurn(boolean isStartMissed) {
    if (isJoining()) {
      return isStartMissed ? JOINING_UNSURE : JOINING;
    }
    return isStartMissed ? ACTIVE_UNSURE : ACTIVE;
  }
}
