package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.PeerFault;

/** The result of checking the header of a bundle received from a peer ([RECV-1]). */
public sealed interface OfferVerdict {
  /** The bundle is needed, and should be verified next. */
  record Wanted() implements OfferVerdict {}

  /** The bundle is already held. */
  record Held() implements OfferVerdict {}

  /**
   * The bundle cannot be accepted yet, because this replica or its chain lags behind. The sender is
   * not at fault.
   */
  record Premature() implements OfferVerdict {}

  /** The bundle is rejected, and {@code fault} is counted against the peer that sent it. */
  record Invalid(PeerFault fault) implements OfferVerdict {}
}
