package dev.mallard.picsou.internal.c3b.schedule;

import java.util.List;

/**
 * Assigns each bundle to senders and receivers. All replicas of both RSMs compute the same schedule
 * ([SCHED-5]).
 */
public interface Schedule {
  /** The maximum number of ack collectors per bundle. */
  int COLLECTORS = 2;

  /** Returns the sender and receiver of a bundle's first transmission ([SCHED-2]). */
  SendPair firstPair(long sequence);

  /**
   * Returns a bundle's pairs in resend order. Element 0 is {@link #firstPair}, and resends use the
   * following elements in turn ([SCHED-3]).
   */
  List<SendPair> pairs(long sequence);

  /**
   * Returns the source replicas that collect a bundle's acks: its first sender, then the next
   * distinct sender ([ACK-3]).
   */
  default List<Integer> collectors(long sequence) {
    return pairs(sequence).stream().map(SendPair::sender).distinct().limit(COLLECTORS).toList();
  }
}
