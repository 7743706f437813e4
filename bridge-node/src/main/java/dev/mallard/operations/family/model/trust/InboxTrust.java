package dev.mallard.operations.family.model.trust;

import java.time.Instant;

/**
 * The Inbox's state that shows how far a stream's recovery from a forgery has come ([EPOCH-9]).
 *
 * @param trustedUntil the end of the trusting period of the Inbox's validator set
 * @param replacements how often the administrator has replaced the set; zero on version 1 contracts
 * @param isRewinding whether a rewind has begun, and is not complete
 */
public record InboxTrust(Instant trustedUntil, long replacements, boolean isRewinding) {
  /**
   * Returns whether no replacement of the validator set and no rewind of the Inbox has begun or
   * ended between this state and the other.
   */
  public boolean hasSameHistory(InboxTrust other) {
    return replacements == other.replacements && isRewinding == other.isRewinding;
  }
}
