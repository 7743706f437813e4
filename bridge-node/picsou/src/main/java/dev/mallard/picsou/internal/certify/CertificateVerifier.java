package dev.mallard.picsou.internal.certify;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Sha256;
import dev.mallard.picsou.internal.bundle.BundleFormat;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StakeTally;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the checks of [RECV-1] that need hashing or signature verification: epoch, hash chain and
 * certificate, in that order. At the destination, this is the only place where an {@link
 * OfferedBundle} becomes a {@link CertifiedBundle}. Thread-safe.
 */
public final class CertificateVerifier {
  /**
   * The number of valid certificates whose digests are cached. An evicted certificate is verified
   * again. Rejections are never cached.
   */
  private static final int CACHE_SIZE = 4096;

  private final StakeTables source;
  private final AttestationDigest digests;
  private final SignerRecovery scheme;
  private final BundleFormat format;

  /**
   * The digests of valid certificates, so that their signatures are verified only once, whichever
   * peer sends them. Rejected certificates are not cached, because a Byzantine peer could fill the
   * cache with them.
   */
  private final Set<Hash32> valid = Collections.newSetFromMap(BoundedMap.lru(CACHE_SIZE));

  /** Creates a verifier that checks certificates against the source's validator sets. */
  public CertificateVerifier(
      StakeTables source,
      AttestationDigest digests,
      SignerRecovery scheme,
      Accumulator accumulator) {
    this(source, digests, scheme, BundleFormat.chained(accumulator));
  }

  /** Creates a verifier for bundles of any format. */
  public CertificateVerifier(
      StakeTables source, AttestationDigest digests, SignerRecovery scheme, BundleFormat format) {
    this.source = source;
    this.digests = digests;
    this.scheme = scheme;
    this.format = format;
  }

  /** Verifies a received bundle's epoch, hash chain and certificate. */
  public BundleVerdict verify(OfferedBundle offered) {
    BundleHeader header = offered.header();
    if (source.isBelieved(header.epoch())
        && source.of(header.epoch(), header.sequence()).isEmpty()) {
      return new BundleVerdict.Refused(PeerFault.UNKNOWN_EPOCH);
    }
    Optional<List<OutboxEntry>> entries = format.read(header, offered.body());
    if (entries.isEmpty()) {
      return new BundleVerdict.Refused(PeerFault.BROKEN_HASH_CHAIN);
    }
    Certificate certificate = offered.proof();
    Attestation attestation = certificate.attestation();
    if (!matchesHeader(header, attestation)) {
      return new BundleVerdict.Refused(PeerFault.BAD_CERTIFICATE);
    }
    if (!hasTrustedSigners(attestation)) {
      return new BundleVerdict.Untrusted();
    }
    if (!isValid(certificate)) {
      return new BundleVerdict.Refused(PeerFault.BAD_CERTIFICATE);
    }
    return new BundleVerdict.Verified(
        new CertifiedBundle(header, offered.body(), certificate), entries.get());
  }

  /**
   * Returns the decoded entries if the body, header and attestation match each other, or empty
   * otherwise. Verifies no signatures.
   */
  public Optional<List<OutboxEntry>> consistentEntries(OfferedBundle offered) {
    return format
        .read(offered.header(), offered.body())
        .filter(_ -> matchesHeader(offered.header(), offered.proof().attestation()));
  }

  /** Returns a verifier like this one that trusts only the given validator set. */
  public CertificateVerifier trusting(StakeTable signers) {
    return new CertificateVerifier(StakeTables.only(signers), digests, scheme, format);
  }

  /**
   * Returns whether the attestation is for this header, either in the header's epoch or re-signed
   * in a later one ([EPOCH-8]).
   */
  private boolean matchesHeader(BundleHeader header, Attestation attestation) {
    Attestation first = digests.attestation(header);
    return attestation.equals(first)
        || (attestation.epoch().compareTo(header.epoch()) > 0
            && attestation.equals(first.withEpoch(attestation.epoch())));
  }

  /**
   * Returns whether the validator set of the attestation's epoch is known and trusted, and that
   * epoch did not end before the attested bundle.
   */
  public boolean hasTrustedSigners(Attestation attestation) {
    return source.signers(attestation.epoch(), attestation.sequence()).isPresent();
  }

  /**
   * Returns whether a certificate's signers are validators of its epoch with enough stake, and all
   * their signatures are valid ([CERT-2]). Always false if {@link #hasTrustedSigners} is false for
   * its attestation.
   */
  public boolean isValid(Certificate certificate) {
    Attestation attestation = certificate.attestation();
    StakeTable table = source.signers(attestation.epoch(), attestation.sequence()).orElse(null);
    if (table == null || !hasStake(table, certificate.signers())) {
      return false;
    }
    Hash32 statement = digests.of(attestation);
    Hash32 digest = digest(statement, certificate);
    synchronized (valid) {
      if (valid.contains(digest)) {
        return true;
      }
    }
    if (!isSigned(table, statement, certificate)) {
      return false;
    }
    synchronized (valid) {
      valid.add(digest);
    }
    return true;
  }

  private static boolean hasStake(StakeTable table, BitSet signers) {
    if (signers.length() > table.size()) {
      return false;
    }
    Quorum quorum = new Quorum(table);
    StakeTally tally = quorum.newTally();
    signers.stream().forEach(tally::add);
    return tally.reaches(quorum.certificate());
  }

  private boolean isSigned(StakeTable table, Hash32 statement, Certificate certificate) {
    BitSet signers = certificate.signers();
    int next = 0;
    for (int i = signers.nextSetBit(0); i >= 0; i = signers.nextSetBit(i + 1)) {
      Optional<BridgeAddress> signer =
          scheme.recover(statement, certificate.signatures().get(next++));
      if (signer.isEmpty() || !signer.get().equals(table.keyOf(i))) {
        return false;
      }
    }
    return true;
  }

  private static Hash32 digest(Hash32 statement, Certificate certificate) {
    MessageDigest sha = Sha256.newDigest();
    sha.update(statement.toBytes());
    sha.update(certificate.signers().toByteArray());
    for (Signature signature : certificate.signatures()) {
      signature.compact().update(sha);
    }
    return Hash32.of(sha.digest());
  }
}
