package dev.mallard.c3b.schedule;

import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Which replica of the source sends a bundle to which replica of the destination: a pure function
 * of the two stake tables and the quantum, so that nobody needs to ask ([SCHED-5]).
 */
public final class TransmissionSchedule implements Schedule {
  private final SlotRing senders;
  private final SlotRing receivers;
  private final RetransmissionPairs retransmission;

  /** The least common multiple of how many replicas have slots on both sides. */
  private final int pairsInTurn;

  /**
   * @param quantum slots a side, the same at all replicas
   */
  public TransmissionSchedule(StakeTable source, StakeTable destination, int quantum) {
    this.senders = new SlotRing(source, quantum);
    this.receivers = new SlotRing(destination, quantum);
    this.retransmission = new RetransmissionPairs(source, destination);
    BigInteger senderCount = BigInteger.valueOf(senders.owners());
    this.pairsInTurn =
        senders.owners()
            / senderCount.gcd(BigInteger.valueOf(receivers.owners())).intValueExact()
            * receivers.owners();
  }

  /** {@inheritDoc} Few bundles use most ways between the replicas. */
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

  /** k mod q_s. */
  int senderSlot(long sequence) {
    return (int) (sequence % senders.size());
  }

  /**
   * (turned(k mod q_s) + ⌊k / q_s⌋) mod q_r. Without turning, the same pairs would come back after
   * as many bundles as are a multiple of both numbers of replicas. So from there on receivers are
   * turned by one place more each time, within runs that have each of them once. What is left at
   * the end of a quantum stays.
   */
  int receiverSlot(long sequence) {
    int slot = senderSlot(sequence);
    int run = receivers.owners();
    int begin = slot - slot % run;
    boolean isWhole = begin + run <= senders.size();
    int turned = isWhole ? begin + (slot + slot / pairsInTurn) % run : slot;
    long rotation = sequence / senders.size();
    return (int) ((turned + rotation) % receivers.size());
  }
}
