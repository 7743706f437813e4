package dev.mallard.family;

import dev.mallard.family.model.InboxStream;
import dev.mallard.family.model.TrustedSet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the Inbox of a {@link Deployment}. */
public interface InboxPort {
  /** Returns how far the Inbox has accepted the stream from a chain. */
  InboxStream stream(RsmId source) throws IOException;

  /**
   * Returns the validator set that the Inbox holds for a chain, even if it is forged or has
   * expired.
   */
  Optional<TrustedSet> trustedSet(RsmId source) throws IOException;
}
