package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.base.StepClock;

/**
 * Decides which bundles in flight may count as lost ([FLOW-3]). In a backlog, a late bundle is
 * presumed to be queued: resending it, or polling for it, would lengthen the queue. The presumption
 * ends, oldest bundle first, when a much younger bundle has arrived, when deliveries have stopped,
 * or after a fixed time.
 */
public final class ResendWindow {
  /** Deliveries have stopped after a silence of this many times the last bundle's delay. */
  private static final int SILENT_DELAYS = 4;

  private final OutboundWindow window;
  private final C3bParameters parameters;
  private final long queuedMillisMax;
  private long last;
  private long backlogAt = StepClock.LONG_AGO;
  private long deliveredAt = StepClock.LONG_AGO;
  private long deliveryMillis;

  /** Bundles that were sent up to this time have been overtaken by a much younger bundle. */
  private long overtakenUpTo = StepClock.LONG_AGO;

  public ResendWindow(OutboundWindow window, C3bParameters parameters, FlowLimits limits) {
    this.window = window;
    this.parameters = parameters;
    this.queuedMillisMax = limits.queuedMillisMax();
  }

  /**
   * Covers the bundles recovered after a restart. They were sent long ago, or never ([CATCH-1]).
   */
  public void onStart(long now) {
    last = window.quacked();
    for (OutboundBundle next = window.get(last + 1); next != null; next = window.get(last + 1)) {
      next.allowResends(now);
      last++;
    }
  }

  /** Records a bundle's quack. A bundle that may have been resent says nothing about the queue. */
  public void onDelivered(OutboundBundle bundle, long now) {
    if (bundle.isPresumedQueued()) {
      deliveredAt = now;
      deliveryMillis = now - bundle.certifiedAt();
      if (!bundle.isQuackedWithoutBroadcast()) {
        overtakeWith(bundle, now);
      }
    }
  }

  /**
   * Records a further holder of a quacked bundle. If one replica's stake made the quack, only the
   * second holder shows that the bundle has passed the queues of the broadcast.
   */
  public void onHeldAfterQuack(OutboundBundle bundle, long now) {
    if (bundle.isPresumedQueued() && bundle.holders().size() == 2) {
      overtakeWith(bundle, now);
    }
  }

  private void overtakeWith(OutboundBundle bundle, long now) {
    long reorderMillis = Math.max(parameters.announceMillis(), now - bundle.certifiedAt());
    overtakenUpTo = Math.max(overtakenUpTo, bundle.certifiedAt() - reorderMillis);
  }

  /** Records a new quack frontier. Must be called before the send window drops the bundles. */
  public void onQuacked(long frontier, long now) {
    for (long k = window.quacked() + 1; k <= Math.min(frontier, window.last()); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle != null && !bundle.isQuacked()) {
        onDelivered(bundle, now);
      }
    }
  }

  /**
   * Extends the window over the bundles whose delay a queue no longer explains.
   *
   * @param admitted the last bundle that the congestion window has admitted
   * @param timeoutMillis the measured loss timeout
   */
  public void advance(long admitted, long timeoutMillis, long now) {
    long uncertified = Math.max(0, admitted - window.last());
    if (undeliveredUpTo(window.last()) + uncertified > FlowLimits.BACKLOG_BUNDLES) {
      backlogAt = now;
    }
    markOvertaken();
    last = Math.max(last, window.quacked());
    int rank = undeliveredUpTo(last);
    for (OutboundBundle next = window.get(last + 1); next != null; next = window.get(last + 1)) {

      if (now < decidedAt(next)
          || (isInBacklog(next) && isQueued(next, rank, timeoutMillis, now))) {
        return;
      }
      next.allowResends(now);
      rank += next.isQuacked() ? 0 : 1;
      last++;
    }
  }

  /** The last tick before the shortest timeout decides whether a bundle is part of a backlog. */
  private long decidedAt(OutboundBundle bundle) {
    return bundle.certifiedAt() + parameters.lossTimeoutMillisMin() - parameters.tickMillis();
  }

  private boolean isInBacklog(OutboundBundle bundle) {
    return backlogAt >= decidedAt(bundle);
  }

  private void markOvertaken() {
    for (long k = window.quacked() + 1; k <= window.last(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle != null && bundle.openedAt() <= overtakenUpTo && isInBacklog(bundle)) {
        bundle.onOvertaken();
      }
    }
  }

  private boolean isQueued(OutboundBundle bundle, int rank, long timeoutMillis, long now) {
    long sentAt = bundle.certifiedAt();
    if (bundle.isOvertaken() || now - sentAt >= queuedMillisMax) {
      return false;
    }
    long initial = parameters.lossTimeoutMillisInitial();
    long expected =
        deliveredAt < sentAt ? initial : Math.min(initial, SILENT_DELAYS * deliveryMillis);
    long silenceMillis = Math.max(timeoutMillis, expected);
    // One bundle may be resent after that silence, and twice as many after each further half of it.
    int doublings = Integer.SIZE - Integer.numberOfLeadingZeros(rank);
    return now - Math.max(sentAt, deliveredAt) < silenceMillis * (2 + doublings) / 2;
  }

  private int undeliveredUpTo(long sequence) {
    int count = 0;
    for (long k = window.quacked() + 1; k <= sequence; k++) {
      OutboundBundle bundle = window.get(k);
      count += bundle == null || bundle.isQuacked() ? 0 : 1;
    }
    return count;
  }

  /** Returns the last bundle that may count as lost. */
  public long last() {
    return last;
  }
}
