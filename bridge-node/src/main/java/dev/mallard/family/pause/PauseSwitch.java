package dev.mallard.family.pause;

import java.io.IOException;
import java.util.Optional;

/** A guardian's switch for the traffic with one remote chain. */
public interface PauseSwitch {
  /** Returns the id of the remote chain. */
  long remote();

  /** Returns whether the traffic is paused as of the newest block. */
  boolean isPaused() throws IOException;

  /** Returns whether a pause keeps delayed payouts from being released. */
  boolean holdsPayouts();

  /** Describes the switch's current state in a sentence. */
  String state() throws IOException;

  /**
   * Returns empty if the user's account is the guardian. Otherwise names the guardian, and says how
   * it can pause, or resume if {@code pauses} is false.
   */
  Optional<String> describeOtherGuardian(boolean pauses) throws IOException;

  /**
   * Adds a pause to the session's plan, unless the traffic is already paused.
   *
   * @throws IOException if the chain would refuse the pause
   */
  void addPause() throws IOException;

  /** Adds the end of the pause to the session's plan. */
  void addResume() throws IOException;
}
