package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the routing of attestations and certificates in a large validator set, in virtual time. */
@Tag("CERT-4")
class CollectorsTest {
  private static final int SIZE = 40;

  private final TimedCluster cluster = new TimedCluster(SIZE);

  @Test
  void theScheduledSenderIsTheFirstOfDistinctCollectors() {
    TransmissionSchedule schedule =
        new TransmissionSchedule(cluster.table, cluster.table, TimedCluster.QUANTUM);
    for (long k : new long[] {1, 99, 256, Long.MAX_VALUE}) {
      assertEquals(schedule.firstPair(k).sender(), cluster.collectors(k).getFirst());
      assertEquals(CollectorOrder.COLLECTORS_MAX, Set.copyOf(cluster.collectors(k)).size());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {11, 100, 400})
  void aBundleTakesFourMessagesForEachPeerAndTwoDelays(int size) {
    TimedCluster large = new TimedCluster(size);
    assertEquals(2 * large.delayMillis, large.certify(1));
    large.advance(2_000);
    assertEquals(4 * (size - 1), large.messages());
  }

  @Test
  void aSmallSetAttestsAllToAllInOneDelay() {
    TimedCluster small = new TimedCluster(Routing.ALL_TO_ALL_MAX);
    assertEquals(small.delayMillis, small.certify(1));
    assertEquals(90, small.messages());
  }

  @Test
  void collectorsDoNotWaitForEarlierBundles() {
    IntStream.rangeClosed(1, 20).forEach(k -> cluster.all().forEach(i -> cluster.build(i, k)));
    assertEquals(2 * cluster.delayMillis, cluster.awaitCertified(20));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 37})
  void withAThirdSilentEveryBundleIsCertifiedWithinASecond(int stride) {
    IntStream.range(0, SIZE / 3).forEach(i -> cluster.silent.set(i * stride % SIZE));
    for (int k = 1; k <= SIZE; k++) {
      assertTrue(cluster.certify(k) <= 1_000, "bundle " + k);
    }
    assertTrue(cluster.messages() <= 5 * SIZE * SIZE, "messages: " + cluster.messages());
  }

  @Test
  void silentCollectorsCostOneTimeoutAndStillReceiveAttestations() {
    List<Integer> first = cluster.collectors(1).subList(0, Collectors.FIRST_STAGE_SIZE);
    int again = 1 + TimedCluster.QUANTUM;
    first.forEach(cluster.silent::set);
    assertTrue(cluster.certify(1) > Collectors.TIMEOUT_MILLIS_MIN);
    IntStream.range(2, again).forEach(cluster::certify);

    cluster.events.clear();
    assertEquals(2 * cluster.delayMillis, cluster.certify(again));
    assertEquals(cluster.collectors(again).subList(0, 4), recipientsOf(nonCollector(again)));
  }

  @Test
  void aSuspectThatSharesACertificateIsTrustedAgain() {
    List<Integer> first = cluster.collectors(1).subList(0, Collectors.FIRST_STAGE_SIZE);
    cluster.isWithheld =
        (replica, effect) ->
            first.contains(replica) && effect instanceof CertifyEffect.SendCertificate;
    cluster.certify(1);
    cluster.isWithheld = (replica, effect) -> false;
    int again = 1 + TimedCluster.QUANTUM;
    IntStream.range(2, again).forEach(cluster::certify);

    cluster.events.clear();
    cluster.certify(again);
    assertEquals(first, recipientsOf(nonCollector(again)));
  }

  @Test
  void disconnectedCollectorsCostNoTimeout() {
    cluster.collectors(1).subList(0, 5).forEach(cluster.down::set);
    assertEquals(2 * cluster.delayMillis, cluster.certify(1));
  }

  @Test
  void fallsBackToAllToAllWhenAllCollectorsAreSilent() {
    TimedCluster fifty = new TimedCluster(50);
    fifty.collectors(1).forEach(fifty.silent::set);
    fifty.certify(1);
    assertEquals(List.of(), fifty.events(CertifyEffect.SendCertificate.class));
  }

  @Test
  void theTimeoutFollowsASlowNetwork() {
    cluster.delayMillis = 400;
    List<Integer> first = cluster.collectors(1);
    List<Integer> second = cluster.collectors(2);
    int replica =
        cluster
            .all()
            .filter(i -> !first.contains(i) && !second.contains(i))
            .findFirst()
            .orElseThrow();
    cluster.certify(1);
    assertTrue(recipientsOf(replica).size() > Collectors.FIRST_STAGE_SIZE);
    cluster.advance(2_000);
    cluster.events.clear();
    cluster.certify(2);
    assertEquals(second.subList(0, Collectors.FIRST_STAGE_SIZE), recipientsOf(replica));
  }

  @Test
  void aReplicaThatMissedTheCertificateGetsItFromTheNextCollectors() {
    int late = nonCollector(1);
    cluster.down.set(late);
    cluster.certify(1);
    cluster.advance(1_000);
    cluster.down.clear();
    cluster.events.clear();
    cluster.build(late, 1);
    cluster.awaitCertified(1);
    assertEquals(cluster.collectors(1).subList(0, 6), recipientsOf(late));
  }

  @Test
  void certificatesAreKeptUntilTheyAreQuacked() {
    TimedCluster eleven = new TimedCluster(11);
    int bundles = Certifier.KEPT_MAX + 10;
    IntStream.rangeClosed(1, bundles).forEach(eleven::certify);
    assertEquals(bundles, eleven.certifier(0).trackedBundles());
    eleven.step(0, new CertifyInput.Quacked(bundles));
    assertEquals(Certifier.KEPT_MAX, eleven.certifier(0).trackedBundles());
  }

  @Test
  @Tag("FLOW-4")
  void aSlowBacklogWidensOnlyItsOldestAttestations() {
    int bundles = 32;
    cluster.delayMillis = 1_000;
    IntStream.rangeClosed(1, bundles).forEach(k -> cluster.all().forEach(i -> cluster.build(i, k)));
    cluster.awaitCertified(bundles);
    int sent = cluster.events(CertifyEffect.SendAttestation.class).size();
    assertTrue(sent <= 1.5 * Collectors.FIRST_STAGE_SIZE * SIZE * bundles, sent + " attestations");
  }

  @Test
  @Tag("FLOW-4")
  void aBacklogIsCertifiedWithAThirdSilent() {
    cluster.silent.set(0, (SIZE - 1) / 3);
    IntStream.rangeClosed(1, 64).forEach(k -> cluster.all().forEach(i -> cluster.build(i, k)));
    long millis = cluster.awaitCertified(64);
    assertTrue(millis <= 5_000, millis + " ms");
  }

  @Test
  @Tag("FLOW-1")
  void aBundleIsCertifiedOnceTheWindowsOfAQuorumAdmitIt() {
    cluster.all().forEach(i -> cluster.step(i, new CertifyInput.Admitted(0)));
    cluster.all().forEach(i -> cluster.build(i, 1));
    cluster.advance(2_000);
    assertEquals(List.of(), cluster.events);
    cluster.all().skip((SIZE - 1) / 3).forEach(i -> cluster.step(i, new CertifyInput.Admitted(1)));
    assertEquals(2 * cluster.delayMillis, cluster.awaitCertified(1));
  }

  private int nonCollector(int sequence) {
    List<Integer> collectors = cluster.collectors(sequence);
    return cluster.correct().filter(i -> !collectors.contains(i)).findFirst().orElseThrow();
  }

  private List<Integer> recipientsOf(int replica) {
    return cluster.events(CertifyEffect.SendAttestation.class).stream()
        .filter(event -> event.replica() == replica)
        .map(event -> cluster.indexOf(((CertifyEffect.SendAttestation) event.effect()).replica()))
        .toList();
  }
}
