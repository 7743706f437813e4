package dev.mallard.c3b.schedule;

import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The stake-weighted schedule that assigns each bundle to a sender at the source and a receiver at
 * the destination.
 *
 * <p>The schedule is a pure function of the two validator sets and the quantum q, so all replicas
 * agree on it without exchanging messages, and a bundle normally crosses between the chains only
 * once ([SCHED-5]). Each side has a ring of q slots, apportioned by stake ({@code SlotRing}). A
 * bundle's sequence number selects its sender slot. The receiver slot shifts by one every q
 * bundles, so every sender slot eventually meets every receiver slot, and no sender stays paired
 * with a faulty receiver. Resends move along both rings from the first pair, far enough that some
 * pair must join two correct replicas ({@code RetransmissionPairs}).
 */
public final class TransmissionSchedule implements Schedule {
  private final SlotRing senders;
  private final SlotRing receivers;
  private final RetransmissionPairs retransmission;

  /**
   * The least common multiple of the two sides' numbers of slot owners. Without extra rotation,
   * pairs would repeat with this period.
   */
  private final int pairPeriod;

  /**
   * Creates the schedule between two validator sets.
   *
   * @param quantum the number of slots on each side, which must be the same at all replicas
   */
  public TransmissionSchedule(StakeTable source, StakeTable destination, int quantum) {
    this.senders = new SlotRing(source, quantum);
    this.receivers = new SlotRing(destination, quantum);
    this.retransmission = new RetransmissionPairs(source, destination);
    BigInteger senderCount = BigInteger.valueOf(senders.owners());
    this.pairPeriod =
        senders.owners()
            / senderCount.gcd(BigInteger.valueOf(receivers.owners())).intValueExact()
            * receivers.owners();
  }

  /** {@inheritDoc} Even a short run of bundles uses most of the links between the replicas. */
  @Override
  public SendPair firstPair(long sequence) {
    return new SendPair(
        senders.owner(senderSlot(sequence)), receivers.owner(receiverSlot(sequence)));
  }

  @Override
  public List<SendPair> pairs(long sequence) {
    return retransmission.pairs(
        senders.replicasFrom(senderSlot(sequence)), receivers.replicasFrom(receiverSlot(sequence)));
  }

  @Override
  public List<Integer> collectors(long sequence) {
    int slot = senderSlot(sequence);
    return IntStream.range(slot, slot + senders.size())
        .mapToObj(each -> senders.owner(each % senders.size()))
        .distinct()
        .limit(COLLECTORS)
        .toList();
  }

  /** Returns the sender slot of bundle k: {@code k mod q_s}. */
  int senderSlot(long sequence) {
    return (int) (sequence % senders.size());
  }

  /**
   * Returns the receiver slot of bundle k: {@code (t(k mod q_s) + ⌊k / q_s⌋) mod q_r}. Without the
   * rotation t, the same pairs would repeat every {@code pairPeriod} bundles. So after each such
   * period, t rotates the receivers by one more place, within runs of slots that contain each
   * receiver once. An incomplete run at the end of a quantum is not rotated.
   */
  int receiverSlot(long sequence) {
    int slot = senderSlot(sequence);
    int run = receivers.owners();
    int begin = slot - slot % run;
    boolean isWhole = begin + run <= senders.size();
    int rotated = isWhole ? begin + (slot + slot / pairPeriod) % run : slot;
    long rotation = sequence / senders.size();
    return (int) ((rotated + rotation) % receivers.size());
  }
}
