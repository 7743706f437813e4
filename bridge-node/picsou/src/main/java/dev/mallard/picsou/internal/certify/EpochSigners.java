package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The validators that certify the bundles of one epoch, and the stake threshold for a certificate
 * ([CERT-2]).
 */
final class EpochSigners {
  private final StakeTable table;
  private final Quorum quorum;
  private final int[] heaviestFirst;

  EpochSigners(StakeTable table) {
    this.table = table;
    this.quorum = new Quorum(table);
    this.heaviestFirst = heaviestFirst(table);
  }

  /**
   * Returns the validators' indices in descending order of stake. The sort is stable, so ties are
   * in index order.
   */
  private static int[] heaviestFirst(StakeTable table) {
    return IntStream.range(0, table.size())
        .boxed()
        .sorted(Comparator.comparing((Integer i) -> table.stakeOf(i)).reversed())
        .mapToInt(Integer::intValue)
        .toArray();
  }

  Epoch epoch() {
    return table.epoch();
  }

  StakeTally newTally() {
    return quorum.newTally();
  }

  /**
   * Returns a replica's index as used in certificates, or empty if it is not a validator of this
   * epoch.
   */
  OptionalInt indexOf(ReplicaId replica) {
    return table.indexOf(replica);
  }

  List<ReplicaId> replicas() {
    return table.replicas();
  }

  private ReplicaId replica(int index) {
    return table.replica(index);
  }

  boolean isEnough(StakeTally agreeing) {
    return agreeing.reaches(quorum.certificate());
  }

  /**
   * Assembles a certificate from as few signers as possible, largest stake first, because each
   * signature adds to the cost of a delivery.
   *
   * @param agreeing the replicas that signed the attestation, whose stake must be {@link #isEnough
   *     enough}
   * @param signatures returns the signature of any of those replicas
   */
  Certificate certificate(
      Attestation attestation, StakeTally agreeing, Function<ReplicaId, Signature> signatures) {
    BitSet signers = new BitSet();
    List<Signature> chosen = new ArrayList<>();
    for (int index : fewest(agreeing).replicas()) {
      signers.set(index);
      chosen.add(signatures.apply(replica(index)));
    }
    return new Certificate(attestation, signers, chosen);
  }

  private StakeTally fewest(StakeTally agreeing) {
    StakeTally chosen = quorum.newTally();
    for (int i = 0; !isEnough(chosen); i++) {
      if (agreeing.contains(heaviestFirst[i])) {
        chosen.add(heaviestFirst[i]);
      }
    }
    return chosen;
  }
}
