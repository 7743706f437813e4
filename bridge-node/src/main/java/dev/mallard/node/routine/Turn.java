package dev.mallard.node.routine;

import java.math.BigInteger;
import java.time.Instant;

/**
 * A node's place in the rotation by which validators share routine work without messages. At any
 * time a task belongs to at most one validator, and it passes to the next after each turn, so an
 * offline validator costs one turn. With a fixed order and growing waits, all validators would end
 * up sending the same tasks of a backlog.
 *
 * @param index the node's index in the validator set, or -1 if it is not a validator
 */
record Turn(int index, int validators) {
  static final long TURN_SECONDS = 30;

  /**
   * The last seconds of each turn, in which no validator owns a task. A transaction sent then might
   * still be pending when the next validator's turn begins.
   */
  private static final long HAND_OVER_SECONDS = 5;

  boolean isValidator() {
    return index >= 0;
  }

  boolean owns(BigInteger task, Instant now) {
    if (!isValidator() || validators == 1) {
      return isValidator();
    }
    long seconds = now.getEpochSecond();
    BigInteger owner =
        task.add(BigInteger.valueOf(seconds / TURN_SECONDS)).mod(BigInteger.valueOf(validators));
    return owner.intValue() == index && seconds % TURN_SECONDS < TURN_SECONDS - HAND_OVER_SECONDS;
  }
}
