package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTables;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CertificateVerifierTest {
  private final Validators validators = Validators.ofSource(Blocks.STREAM, 40, 30, 20, 10);
  private final BuiltBundle bundle = Blocks.bundleOf(3);
  private final CountingScheme scheme = new CountingScheme();
  private final CertificateVerifier verifier = verifier(validators.digests());

  private CertificateVerifier verifier(AttestationDigest digests) {
    return new CertificateVerifier(
        StakeTables.only(validators.table()), digests, scheme, new KeccakAccumulator());
  }

  @Test
  @Tag("RECV-1")
  @Tag("CERT-2")
  void aBundleWithEnoughStakeBehindItPasses() {
    BundleVerdict.Verified verified =
        assertInstanceOf(
            BundleVerdict.Verified.class,
            verifier.verify(offered(validators.certificate(bundle, 0, 1))));
    assertEquals(bundle.entries(), verified.entries());
    assertEquals(bundle.header(), verified.bundle().header());
  }

  @Test
  @Tag("CERT-2")
  void stakeBelowTheThresholdIsRefused() {
    assertRefused(PeerFault.BAD_CERTIFICATE, offered(validators.certificate(bundle, 0, 2)));
    assertRefused(PeerFault.BAD_CERTIFICATE, offered(validators.certificate(bundle)));
    assertInstanceOf(
        BundleVerdict.Verified.class,
        verifier.verify(offered(validators.certificate(bundle, 0, 2, 3))));
  }

  @Test
  @Tag("RECV-1")
  @Tag("G-1")
  void rejectsAlteredHeader() {
    Certificate certificate = validators.certificate(bundle, 0, 1);
    BundleHeader h = bundle.header();
    List<BundleHeader> forged =
        List.of(
            new BundleHeader(
                h.stream(), 2, h.epoch(), 100, h.blockHash(), 1, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 99, h.blockHash(), 1, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 100, Hash32.ZERO, 1, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream().reverse(),
                1,
                h.epoch(),
                100,
                h.blockHash(),
                1,
                3,
                h.accBefore(),
                h.accAfter()));
    for (BundleHeader header : forged) {
      assertInstanceOf(
          BundleVerdict.Refused.class,
          verifier.verify(new OfferedBundle(header, bundle.body(), certificate)));
    }
    BundleHeader nextEpoch =
        new BundleHeader(
            h.stream(), 1, h.epoch().next(), 100, h.blockHash(), 1, 3, h.accBefore(), h.accAfter());
    assertRefused(
        PeerFault.UNKNOWN_EPOCH, new OfferedBundle(nextEpoch, bundle.body(), certificate));
  }

  @Test
  @Tag("RECV-1")
  @Tag("G-1")
  void aBodyOtherThanTheCertifiedOneIsRefused() {
    Certificate certificate = validators.certificate(bundle, 0, 1);
    byte[] changed = bundle.body().encoded().toArray();
    changed[changed.length - 1] ^= 1;
    for (EncodedEntries body :
        List.of(
            new EncodedEntries(Bytes.wrap(changed)),
            new EncodedEntries(Bytes.EMPTY),
            Blocks.bundleOf(2).body())) {
      assertRefused(
          PeerFault.BROKEN_HASH_CHAIN, new OfferedBundle(bundle.header(), body, certificate));
    }
  }

  @Test
  @Tag("RECV-1")
  void rejectsSignaturesOfWrongSignerOrDomain() {
    Certificate good = validators.certificate(bundle, 0, 1);
    Signature nonValidator = Validators.key(99).sign(validators.digests().of(good.attestation()));
    BitSet beyond = new BitSet();
    beyond.set(0);
    beyond.set(4);
    BitSet signers = good.signers();
    List<Certificate> bad =
        List.of(
            new Certificate(
                good.attestation(), signers, List.of(good.signatures().get(0), nonValidator)),
            new Certificate(good.attestation(), signers, good.signatures().reversed()),
            new Certificate(
                good.attestation(), signers, Collections.nCopies(2, good.signatures().get(0))),
            new Certificate(good.attestation(), beyond, good.signatures()));
    bad.forEach(certificate -> assertRefused(PeerFault.BAD_CERTIFICATE, offered(certificate)));

    CertificateVerifier otherInboxVerifier =
        verifier(new AttestationDigest(Blocks.STREAM.destination(), BridgeAddress.ZERO));
    assertInstanceOf(BundleVerdict.Refused.class, otherInboxVerifier.verify(offered(good)));
  }

  @Test
  @Tag("RECV-1")
  void theSignaturesOfACertificateAreVerifiedOnce() {
    verifier.verify(offered(validators.certificate(bundle, 0, 1)));
    int once = scheme.recoveries.get();
    verifier.verify(offered(validators.certificate(bundle, 0, 1)));
    assertEquals(once, scheme.recoveries.get());
    verifier.verify(offered(validators.certificate(bundle, 0, 1, 2)));
    assertEquals(once + 3, scheme.recoveries.get());
  }

  /**
   * If rejected certificates were retained, one validator could exhaust a node's memory with a few
   * hundred large ones.
   */
  @Test
  @Tag("G-4")
  void rejectedCertificatesAreNotRetained() {
    BitSet all = new BitSet();
    all.set(0, 4096);
    Attestation attestation = Attestations.of(bundle.header());
    byte[] junk = new byte[4096 * Signature.BYTES];
    List<WeakReference<Certificate>> sent = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      junk[0] = (byte) i;
      byte[] own = junk.clone();
      List<Signature> signatures =
          IntStream.range(0, 4096)
              .mapToObj(n -> new Signature(Bytes.wrap(own, n * Signature.BYTES, Signature.BYTES)))
              .toList();
      Certificate certificate = new Certificate(attestation, all, signatures);
      assertFalse(verifier.isValid(certificate));
      sent.add(new WeakReference<>(certificate));
    }
    for (int i = 0; i < 100 && sent.stream().anyMatch(c -> c.get() != null); i++) {
      System.gc();
    }
    assertEquals(0, sent.stream().filter(certificate -> certificate.get() != null).count());
  }

  @Property(tries = 200)
  @net.jqwik.api.Tag("CERT-2")
  void certificateIsValidExactlyWhenSignersHoldAllButUStake(
      @ForAll @Size(min = 1, max = 7) List<@IntRange(min = 1, max = 50) Integer> stakes,
      @ForAll @IntRange(max = 127) int mask) {
    long[] units = stakes.stream().mapToLong(Integer::longValue).toArray();
    Validators some = Validators.ofSource(Blocks.STREAM, units);
    int[] signers = IntStream.range(0, units.length).filter(i -> (mask >> i & 1) == 1).toArray();
    long total = IntStream.range(0, units.length).mapToLong(i -> units[i]).sum();
    long held = IntStream.of(signers).mapToLong(i -> units[i]).sum();
    CertificateVerifier stakeVerifier =
        new CertificateVerifier(
            StakeTables.only(some.table()), some.digests(), some.scheme(), new KeccakAccumulator());
    assertEquals(
        held >= total - (total - 1) / 3, stakeVerifier.isValid(some.certificate(bundle, signers)));
  }

  @Test
  @Tag("CERT-3")
  @Tag("G-6")
  void twoStatementsForOneCountByOneSignerProveEquivocation() {
    ReplicaId nonValidator = new ReplicaId(validators.table().rsm(), BridgeAddress.ZERO);
    Attestation a = Attestations.of(bundle.header());
    Attestation b =
        new Attestation(a.stream(), a.epoch(), a.sequence(), a.count(), Hash32.ZERO, a.header());
    assertTrue(
        isProof(
            new EquivocationEvidence(
                validators.replica(1), validators.attest(1, a), validators.attest(1, b))));
    assertFalse(
        isProof(
            new EquivocationEvidence(
                validators.replica(1), validators.attest(1, a), validators.attest(1, a))));
    assertFalse(
        isProof(
            new EquivocationEvidence(
                validators.replica(1), validators.attest(1, a), validators.attest(2, b))));
    assertFalse(
        isProof(
            new EquivocationEvidence(
                nonValidator, validators.attest(1, a), validators.attest(1, b))));
    Attestation later = new Attestation(a.stream(), a.epoch(), 2, 9, Hash32.ZERO, a.header());
    assertFalse(
        isProof(
            new EquivocationEvidence(
                validators.replica(1), validators.attest(1, a), validators.attest(1, later))));
  }

  /**
   * The keys of an expired validator set may be compromised, so its certificates are not trusted.
   * The set that replaces it can certify the same bundle again.
   */
  @Test
  @Tag("EPOCH-5")
  @Tag("EPOCH-8")
  void onlyTheTrustedSetCanRecertifyBundleOfExpiredSet() {
    EpochTables tables = new EpochTables(validators.table());
    CertificateVerifier epochVerifier =
        new CertificateVerifier(tables, validators.digests(), scheme, new KeccakAccumulator());
    OfferedBundle old = offered(validators.certificate(bundle, 0, 1));
    Epoch current = Epoch.FIRST.next();
    assertInstanceOf(BundleVerdict.Verified.class, epochVerifier.verify(old));

    EpochStart first = new EpochStart(validators.table(), 1);
    tables.settle(new BelievedTable(first, Optional.of(0L)));
    tables.onTime(1);
    assertEquals(new BundleVerdict.Untrusted(), epochVerifier.verify(old));
    tables.settle(
        new BelievedTable(new EpochStart(validators.inEpoch(current), 1), Optional.empty()));
    assertEquals(new BundleVerdict.Untrusted(), epochVerifier.verify(old));

    assertInstanceOf(
        BundleVerdict.Verified.class, epochVerifier.verify(offered(renewed(bundle, current))));
    assertEquals(
        new BundleVerdict.Refused(PeerFault.BAD_CERTIFICATE),
        epochVerifier.verify(offered(renewed(Blocks.bundleOf(2), current))));
  }

  private Certificate renewed(BuiltBundle sent, Epoch current) {
    RenewedCertificate renewed =
        new RenewedCertificate(
            Blocks.STREAM, validators.inEpoch(current), sent.header().sequence());
    Attestation attestation = Attestations.of(sent.header()).withEpoch(current);
    for (int i = 0; i < 3; i++) {
      assertTrue(renewed.isWanted(validators.replica(i), attestation));
      renewed.onSigned(validators.replica(i), validators.attest(i, attestation));
      assertFalse(renewed.isWanted(validators.replica(i), attestation));
    }
    return renewed.certificate().orElseThrow();
  }

  private boolean isProof(EquivocationEvidence evidence) {
    return evidence.isProof(validators.table(), validators.digests(), validators.scheme());
  }

  private OfferedBundle offered(Certificate certificate) {
    return new OfferedBundle(bundle.header(), bundle.body(), certificate);
  }

  private void assertRefused(PeerFault fault, OfferedBundle offered) {
    assertEquals(new BundleVerdict.Refused(fault), verifier.verify(offered));
  }

  private static final class CountingScheme implements SignatureScheme {
    private final SignatureScheme real = SignatureSchemes.fastest();
    private final AtomicInteger recoveries = new AtomicInteger();

    @Override
    public Signature sign(Hash32 digest, byte[] privateKey) {
      return real.sign(digest, privateKey);
    }

    @Override
    public Optional<BridgeAddress> recover(Hash32 digest, Signature signature) {
      recoveries.incrementAndGet();
      return real.recover(digest, signature);
    }

    @Override
    public BridgeAddress addressOf(byte[] privateKey) {
      return real.addressOf(privateKey);
    }
  }
}
