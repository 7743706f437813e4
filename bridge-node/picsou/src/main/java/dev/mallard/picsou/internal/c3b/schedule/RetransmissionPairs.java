package dev.mallard.picsou.internal.c3b.schedule;

import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeScale;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Computes a bundle's resend order: a list of sender-receiver pairs of which at least one must join
 * two correct replicas ([SCHED-3]).
 *
 * <p>The stakes of the source and the destination are scaled to a common total. Each pair uses up,
 * from both of its replicas, the smaller of their remaining stakes, and a replica with no stake
 * left is replaced by the next one. Pairs that contain a faulty replica can use up at most the
 * source's {@code u} plus the destination's {@code u}, so the list ends once more than that sum is
 * used up. Its length is at most the number of senders plus the number of receivers.
 */
public final class RetransmissionPairs {
  private final BigInteger[] senderStakes;
  private final BigInteger[] receiverStakes;
  private final BigInteger threshold;

  public RetransmissionPairs(StakeTable source, StakeTable destination) {
    StakeScale scale = StakeScale.between(source, destination);
    this.senderStakes = source.stakes().stream().map(scale::ofSender).toArray(BigInteger[]::new);
    this.receiverStakes =
        destination.stakes().stream().map(scale::ofReceiver).toArray(BigInteger[]::new);
    this.threshold = Quorum.resendCarried(source, destination);
  }

  /**
   * Returns the pairs in resend order, starting with the pair of the first transmission.
   *
   * @param senders all source replicas with stake, starting with the first sender
   * @param receivers all destination replicas with stake, starting with the first receiver
   */
  public List<SendPair> pairs(int[] senders, int[] receivers) {
    PairList pairs = new PairList(senders.length + receivers.length);
    BigInteger carried = BigInteger.ZERO;
    int s = 0;
    int r = 0;
    BigInteger senderLeft = senderStakes[senders[0]];
    BigInteger receiverLeft = receiverStakes[receivers[0]];
    while (true) {
      BigInteger share = senderLeft.min(receiverLeft);
      pairs.append(senders[s], receivers[r]);
      carried = carried.add(share);
      if (Quorum.isResendCarried(carried, threshold)) {
        return pairs.trimmed();
      }
      senderLeft = senderLeft.subtract(share);
      receiverLeft = receiverLeft.subtract(share);
      if (senderLeft.signum() == 0) {
        senderLeft = senderStakes[senders[++s]];
      }
      if (receiverLeft.signum() == 0) {
        receiverLeft = receiverStakes[receivers[++r]];
      }
    }
  }

  /**
   * A compact list of one bundle's sender-receiver pairs, at four bytes per pair. Size matters
   * because every bundle in flight may need such a list for resends, and in a large validator set a
   * list can have hundreds of pairs ([G-4]).
   */
  static final class PairList extends AbstractList<SendPair> implements RandomAccess {
    private static final int SIDE_BITS = 16;

    private int[] packed;
    private int size;

    /**
     * Creates an empty list. Replica indices must be below {@link StakeTable#VALIDATORS_MAX}.
     *
     * @param sizeMax the maximum number of pairs
     */
    PairList(int sizeMax) {
      this.packed = new int[sizeMax];
    }

    void append(int sender, int receiver) {
      packed[size++] = sender << SIDE_BITS | receiver;
    }

    /** Releases unused capacity and returns this list. No pairs can be appended afterwards. */
    PairList trimmed() {
      packed = Arrays.copyOf(packed, size);
      return this;
    }

    @Override
    public SendPair get(int index) {
      int pair = packed[Objects.checkIndex(index, size)];
      return new SendPair(pair >>> SIDE_BITS, pair & (1 << SIDE_BITS) - 1);
    }

    @Override
    public int size() {
      return size;
    }
  }
}
