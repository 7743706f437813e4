package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StakeTally;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.apache.tuweni.bytes.Bytes;

/**
 * Runs several certifiers over a network that loses and reorders messages, with and without
 * collectors, and with Byzantine or silent members. Signatures are fake, because the certifier does
 * not verify them.
 */
class CertifierClusterTest {
  private static final int BUNDLES = 6;

  @Property(tries = 200)
  @Tag("CERT-2")
  @Tag("CERT-1")
  void allReplicasCertifyTheSameBundlesInAnyMessageOrder(
      @ForAll long seed, @ForAll @IntRange(max = 40) int lossPercent) {
    new Cluster(Validators.ofSource(Blocks.STREAM, 40, 30, 20, 10).table(), 0, seed, lossPercent)
        .run();
  }

  /**
   * With r = 33 of 100, replicas 2 and 3 are Byzantine or silent. The correct replicas hold 70, and
   * a certificate needs 67.
   */
  @Property(tries = 200)
  @Tag("CERT-2")
  @Tag("CERT-3")
  void byzantineStakeUpToRBreaksNeitherLivenessNorSafety(
      @ForAll long seed, @ForAll @IntRange(max = 40) int lossPercent) {
    new Cluster(Validators.ofSource(Blocks.STREAM, 40, 30, 20, 10).table(), 2, seed, lossPercent)
        .run();
  }

  private static final class Cluster {
    private final StakeTable table;
    private final int honest;
    private final Random random;
    private final int lossPercent;
    private final List<BuiltBundle> bundles = Blocks.bundles(BUNDLES);
    private final List<Certifier> certifiers = new ArrayList<>();
    private final List<List<CertifyEffect.BundleCertified>> certified = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();
    private boolean isLossy = true;
    private long now;

    Cluster(StakeTable table, int byzantineCount, long seed, int lossPercent) {
      this.table = table;
      this.honest = table.size() - byzantineCount;
      this.random = new Random(seed);
      this.lossPercent = lossPercent;
      Routing routing = seed % 2 == 0 ? Routing.ALL_TO_ALL : new Routing(1, 8, _ -> true);
      for (int i = 0; i < honest; i++) {
        certifiers.add(
            new Certifier(StakeTables.only(table), table.replica(i), BUNDLES, 0, routing));
        certified.add(new ArrayList<>());
      }
    }

    void run() {
      for (int i = 0; i < honest; i++) {
        buildAll(i, 0);
      }
      for (int byzantine = honest; byzantine < table.size(); byzantine++) {
        sendByzantineAttestations(byzantine);
      }
      runUntilIdle();
      isLossy = false;
      for (int round = 0; round < 60; round++) {
        now += 1_000;
        for (int i = 0; i < honest; i++) {
          step(i, new CertifyInput.Tick());
        }
        runUntilIdle();
      }
      check();
    }

    /** Makes a replica build the remaining bundles in order, each at a random point of the run. */
    private void buildAll(int replica, int built) {
      if (built < BUNDLES) {
        BuiltBundle bundle = bundles.get(built);
        inFlight.add(() -> {
          step(
              replica,
              new CertifyInput.BundleDurable(bundle.header(), bundle.body(), Optional.empty()));
          buildAll(replica, built + 1);
        });
      }
    }

    /**
     * Makes a Byzantine replica send each correct replica a random selection of the genuine and a
     * forged attestation.
     */
    private void sendByzantineAttestations(int byzantine) {
      for (BuiltBundle bundle : bundles) {
        Attestation genuine = Attestations.of(bundle.header());
        Attestation forged =
            new Attestation(
                genuine.stream(),
                genuine.epoch(),
                genuine.sequence(),
                genuine.count(),
                Hash32.ZERO,
                genuine.header());
        for (int i = 0; i < honest; i++) {
          for (Attestation attestation :
              random.nextBoolean() ? List.of(genuine, forged) : List.of(forged)) {
            if (random.nextInt(3) > 0) {
              send(
                  i,
                  new CertifyInput.AttestationArrived(
                      table.replica(byzantine), signed(byzantine, attestation)));
            }
          }
        }
      }
    }

    private void runUntilIdle() {
      while (!inFlight.isEmpty()) {
        int pick = random.nextInt(inFlight.size());
        Runnable next = inFlight.get(pick);
        inFlight.set(pick, inFlight.getLast());
        inFlight.removeLast();
        next.run();
      }
    }

    private void send(int to, CertifyInput input) {
      if (to < honest && !(isLossy && random.nextInt(100) < lossPercent)) {
        inFlight.add(() -> step(to, input));
      }
    }

    private void step(int replica, CertifyInput input) {
      certifiers.get(replica).step(now, input, effect -> execute(replica, effect));
    }

    private void execute(int replica, CertifyEffect effect) {
      switch (effect) {
        case CertifyEffect.Sign sign ->
            inFlight.add(
                () -> step(replica, new CertifyInput.Signed(signed(replica, sign.attestation()))));
        case CertifyEffect.SendAttestation send ->
            send(
                indexOf(send.replica()),
                new CertifyInput.AttestationArrived(table.replica(replica), send.signed()));
        case CertifyEffect.SendCertificate send ->
            send(
                indexOf(send.replica()),
                new CertifyInput.CertificateArrived(table.replica(replica), send.certificate()));
        case CertifyEffect.SendConflict send ->
            send(
                indexOf(send.replica()),
                new CertifyInput.ConflictArrived(send.signer(), send.statements()));
        case CertifyEffect.BundleCertified made -> certified.get(replica).add(made);
        case CertifyEffect.EquivocationFound found ->
            assertTrue(indexOf(found.evidence().replica()) >= honest);
        case CertifyEffect.Disagreement differs -> assertTrue(indexOf(differs.replica()) >= honest);
      }
    }

    private int indexOf(ReplicaId replica) {
      return table.indexOf(replica).orElseThrow();
    }

    private void check() {
      for (List<CertifyEffect.BundleCertified> made : certified) {
        assertEquals(bundles.size(), made.size());
        for (int k = 0; k < made.size(); k++) {
          assertEquals(bundles.get(k).header(), made.get(k).bundle().header());
          checkCertificate(bundles.get(k), made.get(k).bundle().proof());
        }
      }
    }

    private void checkCertificate(BuiltBundle bundle, Certificate certificate) {
      assertEquals(Attestations.of(bundle.header()), certificate.attestation());
      StakeTally tally = new StakeTally(table);
      List<Signature> expected = new ArrayList<>();
      certificate.signers().stream()
          .forEach(i -> {
            tally.add(i);
            expected.add(signed(i, certificate.attestation()).signature());
          });
      assertEquals(expected, certificate.signatures());
      assertTrue(tally.reaches(new Quorum(table).certificate()), tally.toString());
    }

    private static SignedAttestation signed(int replica, Attestation attestation) {
      byte[] made = new byte[Signature.BYTES];
      attestation.acc().copyTo(made, 0);
      made[63] = (byte) replica;
      made[62] = (byte) attestation.sequence();
      return new SignedAttestation(attestation, new Signature(Bytes.wrap(made)));
    }
  }
}
