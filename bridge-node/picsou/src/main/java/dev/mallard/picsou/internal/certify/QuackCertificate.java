package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The signed acks that prove a cumulative quack ([QUACK-2]). Any third party with the destination's
 * validator set can verify them ([G-6]).
 *
 * @param quacked the number up to which every bundle is held by a correct destination replica
 * @param acks the acks by signer, each for {@code quacked} or a later bundle
 */
public record QuackCertificate(StreamId stream, long quacked, Map<ReplicaId, SignedAck> acks) {
  public QuackCertificate {
    acks = Map.copyOf(acks);
  }

  /**
   * Returns whether the acks prove the quack ([QUACK-1]). Each must be for this stream and the
   * validator set's epoch, cover {@code quacked}, and be signed by the validator that it is listed
   * under. Together they must reach the quack threshold.
   */
  public boolean isValid(StakeTable destination, AckDigest digests, SignerRecovery scheme) {
    SignerCheck signers = new SignerCheck(scheme);
    Quorum quorum = new Quorum(destination);
    StakeTally tally = quorum.newTally();
    for (Map.Entry<ReplicaId, SignedAck> entry : acks.entrySet()) {
      SignedAck ack = entry.getValue();
      OptionalInt replica = destination.indexOf(entry.getKey());
      if (!supportsQuack(ack, destination)
          || replica.isEmpty()
          || !signers.isSignedBy(
              entry.getKey().key(),
              digests.of(stream, ack.epoch(), ack.cumulative()),
              ack.signature())) {
        return false;
      }
      tally.add(replica.getAsInt());
    }
    return tally.reaches(quorum.quack());
  }

  private boolean supportsQuack(SignedAck ack, StakeTable destination) {
    return destination.rsm().equals(stream.destination())
        && ack.stream().equals(stream)
        && ack.epoch().equals(destination.epoch())
        && ack.cumulative() >= quacked;
  }
}
