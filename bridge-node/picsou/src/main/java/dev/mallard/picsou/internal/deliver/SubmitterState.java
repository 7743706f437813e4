package dev.mallard.picsou.internal.deliver;

/**
 * Whether this replica submits in its turn, or waits because another replica may be submitting
 * ([DLV-2]). In the states that end in {@code _UNSURE}, the replica did not observe the start of
 * the current turn and does not know who is submitting. It then treats the sender of the next
 * delivery on chain as the submitter.
 */
enum SubmitterState {
  /** The replica submits when it is its turn. */
  ACTIVE,
  ACTIVE_UNSURE,
  /**
   * The replica has just started, and does not submit yet. A delivery that it sent before the
   * restart, or one from another replica, may still be pending.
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

  /**
   * Returns the state in which the replica no longer waits for other submitters, and submits when
   * it is its turn.
   */
  SubmitterState resumed() {
    return isUnsure() ? ACTIVE_UNSURE : ACTIVE;
  }

  /**
   * Returns the state in which this replica stops submitting, because another replica has delivered
   * bundles during this replica's turn.
   */
  SubmitterState preempted() {
    return isUnsure() ? YIELDING_UNSURE : YIELDING;
  }

  /**
   * Returns the state for a new turn. A replica that is waiting after its own restart keeps
   * waiting; any other replica becomes ready to submit.
   *
   * @param isStartMissed whether the replica did not observe the start of the turn, and so does not
   *     know the current submitter
   */
  SubmitterState inNewTurn(boolean isStartMissed) {
    if (isJoining()) {
      return isStartMissed ? JOINING_UNSURE : JOINING;
    }
    return isStartMissed ? ACTIVE_UNSURE : ACTIVE;
  }
}
