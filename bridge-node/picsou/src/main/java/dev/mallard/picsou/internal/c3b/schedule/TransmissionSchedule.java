package dev.mallard.picsou.internal.c3b.schedule;

import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The stake-weighted schedule that assigns each bundle to a sender at the source and a receiver at
 * the destination.
 *
 * <p>The schedule is a pure function of the two validator sets and a slot count q, so all replicas
 * agree on it without exchanging messages, and a bundle normally crosses between the chains only
 * once ([SCHED-5]). The source and the destination each have a ring of q slots, which their
 * replicas own in proportion to stake ({@code SlotRing}). A bundle's sequence number selects its
 * sender slot. The receiver slot shifts by one every q bundles, so every sender slot eventually
 * meets every receiver slot, and no sender stays paired with a faulty receiver. Resends move along
 * both rings from the first pair, far enough that some pair must join two correct replicas ({@code
 * RetransmissionPairs}).
 */
public final class TransmissionSchedule implements Schedule {
  private final SlotRing senders;
  private final SlotRing receivers;
  private final RetransmissionPairs retransmission;

  /**
   * The least common multiple of the numbers of senders and of receivers that own a schedule slot.
   * With equal stakes, the same sender-receiver pairs would recur after this many bundles if {@link
   * #receiverSlot} did not rotate the receivers.
   */
  private final int pairPeriod;

  /**
   * Creates the schedule between two validator sets.
   *
   * @param quantum the number of schedule slots that each validator set divides by stake; must be
   *     the same at all replicas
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

  /**
   * {@inheritDoc} Consecutive bundles get varying pairs, so that traffic is spread over the
   * connections between source and destination replicas.
   */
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

  /** Returns the slot in the senders' ring whose owner transmits the bundle first. */
  int senderSlot(long sequence) {
    return (int) (sequence % senders.size());
  }

  /**
   * Returns the slot in the receivers' ring whose owner receives the bundle's first transmission.
   * It is the bundle's sender slot, shifted in two ways so that each sender meets different
   * receivers.
   *
   * <p>First, the ring is divided into groups of as many slots as there are receivers that own
   * slots. The slot is rotated within its group, by one place for every {@code pairPeriod} slots
   * before it; an incomplete last group is not rotated. Second, the slot moves one place along the
   * whole ring for every completed pass through the senders' ring.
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
