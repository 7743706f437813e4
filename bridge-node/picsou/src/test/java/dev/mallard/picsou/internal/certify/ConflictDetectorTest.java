package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a Byzantine replica's equivocation is detected in a validator set that uses
 * collectors.
 */
@Tag("CERT-5")
@Tag("CERT-3")
class ConflictDetectorTest {
  private static final int SIZE = 20;

  private final TimedCluster cluster = new TimedCluster(SIZE);
  private final List<Integer> collectors = cluster.collectors(1);
  private final int byzantine = collectors.getLast();
  private final Attestation genuine = cluster.statement(1);
  private final Attestation forged = forgedWithSequence(genuine.sequence());

  @BeforeEach
  void silenceByzantineReplica() {
    cluster.silent.set(byzantine);
  }

  @Test
  void conflictAtOneCollectorReachesEveryReplicaOnce() {
    sendFromByzantine(collectors.get(0), genuine);
    sendFromByzantine(collectors.get(0), forged);
    cluster.certify(1);
    assertAllCorrectReplicasHaveEvidence();
    assertEquals(SIZE - 2, cluster.events(CertifyEffect.SendConflict.class).size());
  }

  @Test
  void conflictAcrossTwoCollectorsIsDetected() {
    sendFromByzantine(collectors.get(0), forged);
    sendFromByzantine(collectors.get(1), genuine);
    cluster.certify(1);
    assertAllCorrectReplicasHaveEvidence();
  }

  @Test
  void forgedStatementIsDetectedWhenGenuineOneArrivesLater() {
    cluster.certify(1);
    sendFromByzantine(collectors.get(5), forged);
    cluster.advance(100);
    assertEquals(List.of(), cluster.events(CertifyEffect.EquivocationFound.class));
    sendFromByzantine(collectors.get(1), genuine);
    assertAllCorrectReplicasHaveEvidence();
  }

  @Test
  void oneCountUnderTwoNumbersIsFoundAcrossCollectors() {
    sendFromByzantine(collectors.get(0), genuine);
    sendFromByzantine(collectors.get(5), forgedWithSequence(2));
    cluster.certify(1);
    cluster.certify(2);
    assertAllCorrectReplicasHaveEvidence();
  }

  @Test
  void relayedGenuineStatementsAreNeitherCountedNorEvidence() {
    int alone = collectors.getFirst();
    cluster.build(alone, 1);
    SignedAttestation signed = TimedCluster.signed(genuine);
    for (int signer = 0; signer < SIZE; signer++) {
      cluster.step(
          alone, new CertifyInput.ConflictArrived(cluster.table.replica(signer), List.of(signed)));
      cluster.step(
          alone,
          new CertifyInput.ConflictArrived(cluster.table.replica(signer), List.of(signed, signed)));
    }
    cluster.advance(100);
    assertEquals(0, cluster.certifier(alone).certified());
    assertEquals(List.of(), cluster.events(CertifyEffect.EquivocationFound.class));
  }

  @Test
  void statementsOfNonValidatorAreIgnored() {
    TimedCluster larger = new TimedCluster(SIZE + 1);
    cluster.step(
        collectors.getFirst(),
        new CertifyInput.ConflictArrived(
            larger.table.replica(SIZE),
            List.of(TimedCluster.signed(genuine), TimedCluster.signed(forged))));
    assertEquals(List.of(), cluster.events);
  }

  private Attestation forgedWithSequence(long sequence) {
    return new Attestation(
        genuine.stream(),
        genuine.epoch(),
        sequence,
        genuine.count(),
        Hash32.ZERO,
        genuine.header());
  }

  private void sendFromByzantine(int replica, Attestation attestation) {
    cluster.step(
        replica,
        new CertifyInput.AttestationArrived(
            cluster.table.replica(byzantine), TimedCluster.signed(attestation)));
  }

  private void assertAllCorrectReplicasHaveEvidence() {
    cluster.advance(100);
    assertEquals(
        IntStream.range(0, SIZE).filter(i -> i != byzantine).boxed().toList(),
        cluster.events(CertifyEffect.EquivocationFound.class).stream()
            .map(TimedCluster.Event::replica)
            .sorted()
            .toList());
  }
}
