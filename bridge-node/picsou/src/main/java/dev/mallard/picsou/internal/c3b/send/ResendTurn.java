package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.stake.internal.Backoff;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when one source replica may resend one bundle, on a stream whose acks go only to
 * collectors ([LOSS-3]). Without the acks, senders cannot tell when another sender's attempt has
 * failed, so each sender-receiver pair in the bundle's resend order gets a fixed time instead.
 *
 * <p>The first resend is due when the bundle times out. Groups of 2, 4 and 8 pairs follow at
 * intervals of a third of the timeout, and then 8 more pairs after each full timeout. After the
 * last pair the order repeats, one pair at a time, with exponential back-off.
 */
public final class ResendTurn {
  private static final int STEPS_PER_TIMEOUT = 3;

  /**
   * The maximum number of a bundle's resend pairs that come due together. Further pairs wait for
   * another timeout ([LOSS-3]).
   */
  private static final int PAIRS_AT_ONCE = 8;

  private static final int QUICK_POSITIONS = 2 * PAIRS_AT_ONCE - 1;
  private static final int DOUBLINGS_MAX = 20;
  private static final long QUEUE_UNIT_BYTES = 256 << 10;
  private static final long QUEUE_UNIT_MILLIS = 125;
  private static final long NO_POSITION = Long.MAX_VALUE;

  private final List<SendPair> resendOrder;
  private final int self;
  private final long timeoutMillis;
  private final long timeoutMillisMax;

  /** The time, in milliseconds, at which the bundle's first resend by any sender is due. */
  private long startAt;

  /**
   * The index in {@code resendOrder}, modulo its size, of the next pair in which this replica is
   * the sender; {@code NO_POSITION} if there is no such pair.
   */
  private long position;

  private boolean isPostponed;

  /**
   * Creates the resend schedule of an overdue bundle.
   *
   * @param resendOrder the bundle's pairs in resend order
   * @param overdueAt the time at which the bundle's first timeout expired
   */
  public ResendTurn(
      List<SendPair> resendOrder,
      int self,
      long overdueAt,
      long timeoutMillis,
      long timeoutMillisMax) {
    this.resendOrder = resendOrder;
    this.self = self;
    this.startAt = overdueAt;
    this.timeoutMillis = timeoutMillis;
    this.timeoutMillisMax = timeoutMillisMax;
    this.position = ownPositionAfter(0);
  }

  /**
   * Returns the milliseconds needed to transfer {@code bytes} at 2 MiB/s, counting only whole units
   * of 256 KiB. The loss timeout is extended by this time for the bytes in flight and for the
   * bundle's broadcast. Each resend is broadcast too, so on a slow link a premature resend would
   * add to the delay.
   */
  public static long transferMillis(long bytes) {
    return bytes / QUEUE_UNIT_BYTES * QUEUE_UNIT_MILLIS;
  }

  /**
   * Returns the timeout that spaces a bundle's later resends and polls ([FLOW-3]). A resend may
   * wait in the same queues as the first transmission, so the time for which the bundle was
   * presumed queued extends {@code timeoutMillis}. The extension is limited, because those queues
   * may have drained since.
   */
  public static long spacingMillis(
      OutboundBundle bundle, long timeoutMillis, C3bParameters parameters) {
    return Math.max(
        timeoutMillis, Math.min(bundle.queuedMillis(), 2L * parameters.lossTimeoutMillisInitial()));
  }

  /**
   * Returns whether the time for this replica's next resend of the bundle has come. The replica
   * then needs fresh acks to learn whether the bundle is still missing.
   */
  public boolean isDue(long now) {
    return position != NO_POSITION && now >= dueAt();
  }

  /**
   * Returns the sender-receiver pairs for which this replica should resend the bundle now, and
   * marks them as used. Called when enough stake reports the bundle missing. If the next resend is
   * more than three timeouts late, as after a partition, the schedule first restarts from {@code
   * now}; otherwise all senders would resend all bundles at once.
   */
  public List<SendPair> takeDuePairs(long now) {
    if (isDue(now) && !isPostponed && now - dueAt() > STEPS_PER_TIMEOUT * timeoutMillis) {
      isPostponed = true;
      startAt =
          now - (position < resendOrder.size() ? 0 : lapStartMillis(position / resendOrder.size()));
    }
    List<SendPair> due = new ArrayList<>();
    while (isDue(now) && due.size() < Math.min(PAIRS_AT_ONCE, resendOrder.size())) {
      due.add(pairAt(position));
      position = ownPositionAfter(position);
      isPostponed = false;
    }
    return due;
  }

  private long dueAt() {
    long lap = position / resendOrder.size();
    return startAt
        + (lap == 0
            ? delayMillis(position, timeoutMillis)
            : lapStartMillis(lap) + (position % resendOrder.size() + 1) * intervalMillis(lap));
  }

  /**
   * Returns the delay between a bundle's first resend and the resend by the sender-receiver pair at
   * index {@code position} of its resend order. Valid only until the order starts to repeat.
   */
  private static long delayMillis(long position, long timeoutMillis) {
    if (position <= QUICK_POSITIONS) {
      int step = Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(position, 1));
      return step * timeoutMillis / STEPS_PER_TIMEOUT;
    }
    return (1 + Math.ceilDiv(position - QUICK_POSITIONS, PAIRS_AT_ONCE)) * timeoutMillis;
  }

  private long lapStartMillis(long lap) {
    long millis = delayMillis(resendOrder.size() - 1L, timeoutMillis);
    for (long before = 1; before < lap; before++) {
      millis += resendOrder.size() * intervalMillis(before);
    }
    return millis;
  }

  private long intervalMillis(long lap) {
    return Backoff.delay(timeoutMillis, Math.min(lap - 1, DOUBLINGS_MAX), timeoutMillisMax);
  }

  private long ownPositionAfter(long last) {
    for (long next = last + 1; next <= last + resendOrder.size(); next++) {
      if (pairAt(next).sender() == self) {
        return next;
      }
    }
    return NO_POSITION;
  }

  private SendPair pairAt(long index) {
    return resendOrder.get((int) (index % resendOrder.size()));
  }
}
