package dev.mallard.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.c3b.stream.Attestation;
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
class ConflictsTest {
  private static final int SIZE = 20;

  private final TimedCluster cluster = new TimedCluster(SIZE);
  private final List<Integer> collectors = cluster.collectors(1);
  private final int byzantine = collectors.getLast();
  private final Attestation truth = cluster.statement(1);
  private final Attestation lie = withNumber(truth.sequence());

  @BeforeEach
  void theLiarSpeaksOnlyThroughTheTest() {
    cluster.silent.set(byzantine);
  }

  @Test
  void twoStatementsAtOneCollectorReachEverybodyOnce() {
    tell(collectors.get(0), truth);
    tell(collectors.get(0), lie);
    cluster.certify(1);
    assertEverybodyHasEvidence();
    assertEquals(SIZE - 2, cluster.events(CertifyEffect.SendConflict.class).size());
  }

  @Test
  void differentStatementsAtTwoCollectorsMeet() {
    tell(collectors.get(0), lie);
    tell(collectors.get(1), truth);
    cluster.certify(1);
    assertEverybodyHasEvidence();
  }

  @Test
  void aLieToAnyReplicaMeetsATruthThatComesLater() {
    cluster.certify(1);
    tell(collectors.get(5), lie);
    cluster.pass(100);
    assertEquals(List.of(), cluster.events(CertifyEffect.EquivocationFound.class));
    tell(collectors.get(1), truth);
    assertEverybodyHasEvidence();
  }

  @Test
  void oneCountUnderTwoNumbersIsFoundAcrossCollectors() {
    tell(collectors.get(0), truth);
    tell(collectors.get(5), withNumber(2));
    cluster.certify(1);
    cluster.certify(2);
    assertEverybodyHasEvidence();
  }

  @Test
  void relayedStatementsAreNotCountedAndTrueOnesConvictNobody() {
    int alone = collectors.getFirst();
    cluster.build(alone, 1);
    SignedAttestation signed = TimedCluster.signed(truth);
    for (int signer = 0; signer < SIZE; signer++) {
      cluster.step(
          alone, new CertifyInput.ConflictArrived(cluster.table.replica(signer), List.of(signed)));
      cluster.step(
          alone,
          new CertifyInput.ConflictArrived(cluster.table.replica(signer), List.of(signed, signed)));
    }
    cluster.pass(100);
    assertEquals(0, cluster.certifier(alone).certified());
    assertEquals(List.of(), cluster.events(CertifyEffect.EquivocationFound.class));
  }

  @Test
  void aStrangersStatementsAreNotKept() {
    TimedCluster larger = new TimedCluster(SIZE + 1);
    cluster.step(
        collectors.getFirst(),
        new CertifyInput.ConflictArrived(
            larger.table.replica(SIZE),
            List.of(TimedCluster.signed(truth), TimedCluster.signed(lie))));
    assertEquals(List.of(), cluster.events);
  }

  private Attestation withNumber(long sequence) {
    return new Attestation(
        truth.stream(), truth.epoch(), sequence, truth.count(), Hash32.ZERO, truth.header());
  }

  private void tell(int replica, Attestation said) {
    cluster.step(
        replica,
        new CertifyInput.AttestationArrived(
            cluster.table.replica(byzantine), TimedCluster.signed(said)));
  }

  private void assertEverybodyHasEvidence() {
    cluster.pass(100);
    assertEquals(
        IntStream.range(0, SIZE).filter(i -> i != byzantine).boxed().toList(),
        cluster.events(CertifyEffect.EquivocationFound.class).stream()
            .map(TimedCluster.Event::replica)
            .sorted()
            .toList());
  }
}
