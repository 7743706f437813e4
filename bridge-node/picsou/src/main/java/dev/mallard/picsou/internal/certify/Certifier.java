package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.internal.Backoff;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns attestations into certificates, for one stream at one source replica ([CERT-1], [CERT-2]).
 * It is a pure state machine without clock, threads, randomness or I/O. The caller creates and
 * verifies signatures.
 *
 * <p>The certifier never requests a signature before the bundle's double-signing protection record
 * is durable: it requests signatures only for bundles that it has received in a {@link
 * CertifyInput.BundleDurable}. Attestations from peers that are ahead are buffered until this
 * replica has built the bundle itself, and count only if they equal its own. In a large validator
 * set, attestations go to {@link Collectors}, which share the certificate ([CERT-4]).
 */
public final class Certifier {
  /** The number of most recent certificates that are retained for lagging peers. */
  public static final int KEPT_MAX = 256;

  /**
   * The initial delay before the attestations of uncertified bundles are resent. It doubles with
   * each resend, up to {@link #RESEND_MILLIS_MAX}.
   */
  private static final long RESEND_MILLIS_MIN = 500;

  private static final long RESEND_MILLIS_MAX = 8_000;

  private final StakeTables tables;
  private final ReplicaId self;
  private final int windowBundles;
  private final NavigableMap<Long, PendingCertificate> pending = new TreeMap<>();
  private final Collectors collectors;
  private final ConflictDetector conflicts;

  /** The attestations of built bundles that the congestion window has not admitted, in order. */
  private final Queue<Attestation> heldBack = new ArrayDeque<>();

  private long admitted = Long.MAX_VALUE;
  private long quacked;
  private long builtUpTo;
  private long certified;
  private long certifiedAtLastTick;
  private long resendAtMillis;
  private long resendMillis = RESEND_MILLIS_MIN;

  /** The signers of the epoch of the most recently built bundle. */
  private EpochSigners signers;

  /**
   * Creates the certifier of one stream.
   *
   * @param tables the source's validator sets
   * @param self this replica, which belongs to the source
   * @param windowBundles the number of bundles after the last certified one for which peers'
   *     attestations are buffered
   * @param quacked the persisted number up to which all bundles are quacked, and so need no
   *     certificate
   */
  public Certifier(
      StakeTables tables, ReplicaId self, int windowBundles, long quacked, Routing routing) {
    this.tables = tables;
    this.self = self;
    this.windowBundles = windowBundles;
    this.certified = quacked;
    this.quacked = quacked;
    this.collectors = new Collectors(self, routing, tables.newest());
    this.conflicts =
        new ConflictDetector(
            this::find, this::getOrCreateInWindow, this::isOtherValidator, collectors, this::peers);
    this.signers = new EpochSigners(tables.newest());
  }

  /**
   * Processes one input and passes the resulting effects to {@code out}. {@code nowMillis} may come
   * from any monotonic clock.
   */
  public void step(long nowMillis, CertifyInput input, Consumer<CertifyEffect> out) {
    switch (input) {
      case CertifyInput.BundleDurable built -> onBuilt(nowMillis, built, out);
      case CertifyInput.Signed signed -> onSigned(nowMillis, signed.signed(), out);
      case CertifyInput.AttestationArrived arrived ->
          onAttestation(nowMillis, arrived.replica(), arrived.signed(), out);
      case CertifyInput.CertificateArrived created ->
          onCertificate(nowMillis, created.replica(), created.certificate(), out);
      case CertifyInput.ConflictArrived relayed ->
          conflicts.onConflict(relayed.signer(), relayed.statements(), out);
      case CertifyInput.PeerConnected peer ->
          sendPendingAttestations(peer.replica(), bundle -> true, out);
      case CertifyInput.Quacked frontier -> onQuacked(frontier.sequence(), out);
      case CertifyInput.Admitted window -> {
        admitted = window.sequence();
        signAdmitted(out);
      }
      case CertifyInput.Tick tick -> onTick(nowMillis, out);
    }
  }

  /**
   * Returns the highest sequence number up to which every bundle is certified or needs no
   * certificate.
   */
  public long certified() {
    return certified;
  }

  /** Returns the number of locally built bundles beyond the last certified one. */
  public int uncertified() {
    return (int) Math.max(0, builtUpTo - certified);
  }

  /**
   * Returns the number of bundles with state in memory: those built locally, attested by peers, or
   * recently certified.
   */
  public int trackedBundles() {
    return pending.size();
  }

  /**
   * Returns, for status output, the replicas that the oldest uncertified bundle is waiting for: the
   * collectors asked so far or, once attestations go to all peers, the validators that have not
   * attested it.
   */
  public List<ReplicaId> missingForOldest() {
    PendingCertificate oldest = pending.get(certified + 1);
    if (oldest == null || !oldest.isBuilt()) {
      return List.of();
    }
    AttestationRoute route = oldest.route();
    if (route.stage != AttestationRoute.Stage.EVERYBODY) {
      return route.collectors.subList(0, Math.max(1, route.coveredCount));
    }
    return tables.newest().replicas().stream()
        .filter(i -> oldest.attestationFrom(i).isEmpty())
        .toList();
  }

  /**
   * Returns the other validators of the source, in all epochs from the oldest uncertified bundle's
   * epoch to the current one. Former validators are included because they still sign the bundles of
   * their epochs, and may hold certificates for them ([EPOCH-4]).
   */
  private Stream<ReplicaId> peers() {
    PendingCertificate oldest = pending.get(certified + 1);
    Epoch newest = tables.newest().epoch();
    Epoch since = oldest == null ? newest : oldest.epoch().orElse(newest);
    Stream<ReplicaId> all =
        since.equals(newest)
            ? tables.newest().replicas().stream()
            : tables.known().stream()
                .filter(table -> table.epoch().compareTo(since) >= 0)
                .flatMap(table -> table.replicas().stream())
                .distinct();
    return all.filter(replica -> !replica.equals(self));
  }

  private void onBuilt(
      long nowMillis, CertifyInput.BundleDurable built, Consumer<CertifyEffect> out) {
    BundleHeader header = built.header();
    if (header.sequence() <= certified) {
      return;
    }
    if (uncertified() == 0) {
      certifiedAtLastTick = certified;
      resendMillis = RESEND_MILLIS_MIN;
      resendAtMillis = nowMillis + resendMillis;
    }
    builtUpTo = header.sequence();
    if (!signers.epoch().equals(header.epoch())) {
      StakeTable table = tables.of(header.epoch()).orElseThrow();
      signers = new EpochSigners(table);
      collectors.onEpoch(table);
    }
    PendingCertificate bundle = getOrCreate(header.sequence());
    bundle.onBuilt(header, built.body(), signers, collectors.newRoute(header.sequence()));
    built.certificate().ifPresent(bundle::onCertificate);
    Attestation own = bundle.attestation().orElseThrow();
    conflicts.onBuilt(own);
    bundle
        .disagreeing()
        .forEach((replica, theirs) -> {
          out.accept(new CertifyEffect.Disagreement(replica, own, theirs));
          if (!bundle.matchesLocal(theirs)) {
            conflicts.relay(replica, bundle, bundle.attestationFrom(replica).orElseThrow(), out);
          }
        });
    bundle.certificate().ifPresent(certificate -> reportDisagreement(own, certificate, out));
    if (bundle.matchingCertificate().isEmpty()) {
      heldBack.add(own);
      signAdmitted(out);
    }
    collect(nowMillis, bundle, out);
    advance(built.certificate().isEmpty(), out);
  }

  /**
   * Signs the admitted bundles, and all of past epochs. If those were held back, re-signing could
   * certify them first, for a validator set that the destination does not trust yet ([EPOCH-8]).
   */
  private void signAdmitted(Consumer<CertifyEffect> out) {
    while (!heldBack.isEmpty()
        && (heldBack.element().sequence() <= admitted
            || !heldBack.element().epoch().equals(tables.newest().epoch()))) {
      out.accept(new CertifyEffect.Sign(heldBack.remove()));
    }
  }

  private void onSigned(long nowMillis, SignedAttestation signed, Consumer<CertifyEffect> out) {
    PendingCertificate bundle = pending.get(signed.attestation().sequence());
    if (bundle == null || !bundle.onOwn(signed)) {
      return;
    }
    AttestationRoute route = bundle.route();
    if (!route.hasCollectors() || bundle.isRenewal(signed.attestation())) {
      send(peers(), signed, out);
    } else {
      send(collectors.start(route, nowMillis).stream(), signed, out);
    }
    onAttestation(nowMillis, self, signed, out);
  }

  private static void send(
      Stream<ReplicaId> to, SignedAttestation signed, Consumer<CertifyEffect> out) {
    to.forEach(peer -> out.accept(new CertifyEffect.SendAttestation(peer, signed)));
  }

  private void onAttestation(
      long nowMillis, ReplicaId replica, SignedAttestation signed, Consumer<CertifyEffect> out) {
    Attestation theirs = signed.attestation();
    PendingCertificate old = pending.get(theirs.sequence());
    if (theirs.sequence() > certified && old != null && old.isRenewal(theirs)) {
      tables.of(theirs.epoch()).ifPresent(table -> old.onRenewed(replica, signed, table));
      advance(true, out);
      return;
    }
    conflicts.compareByCount(replica, signed, out);
    long sequence = theirs.sequence();
    PendingCertificate settled = sequence <= certified ? pending.get(sequence) : null;
    if (settled != null) {
      onLateAttestation(replica, settled, signed, out);
    }
    if (sequence <= certified || (!replica.equals(self) && isTooFarAhead(sequence))) {
      return;
    }
    PendingCertificate bundle = getOrCreate(sequence);
    conflicts.compare(replica, bundle, signed, out);
    if (bundle.attestationFrom(replica).isPresent()) {
      return;
    }
    recordAttestation(replica, bundle, signed, out);
    bundle
        .attestation()
        .filter(own -> !own.equals(theirs))
        .ifPresent(own -> out.accept(new CertifyEffect.Disagreement(replica, own, theirs)));
    collect(nowMillis, bundle, out);
    advance(true, out);
  }

  /**
   * Handles an attestation for a bundle that is already certified. Sends the certificate to the
   * peer if the peer has attested the bundle before, because the repetition shows that it lacks the
   * certificate. If this replica is a collector of the bundle and has not broadcast the
   * certificate, it also sends it in reply to the first attestation of a connected peer. In both
   * cases the attestation must match the certificate, apart from the epoch.
   */
  private void onLateAttestation(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    conflicts.compare(replica, bundle, signed, out);
    Attestation attestation = signed.attestation();
    boolean isRepeated = bundle.isRepeated(replica);
    if (bundle.attestationFrom(replica).isEmpty()) {
      recordAttestation(replica, bundle, signed, out);
    }
    AttestationRoute route = bundle.route();
    boolean isCertificateUnshared =
        !route.isShared && route.collectors.contains(self) && collectors.isConnectedPeer(replica);
    if (!replica.equals(self) && (isRepeated || isCertificateUnshared)) {
      bundle
          .certificate()
          .filter(certificate ->
              certificate.attestation().withEpoch(attestation.epoch()).equals(attestation))
          .ifPresent(created -> out.accept(new CertifyEffect.SendCertificate(replica, created)));
    }
  }

  /**
   * Records a replica's first attestation for a bundle, and forwards it to collectors for
   * equivocation detection if it does not match the bundle that this replica built.
   */
  private void recordAttestation(
      ReplicaId replica,
      PendingCertificate bundle,
      SignedAttestation signed,
      Consumer<CertifyEffect> out) {
    bundle.onAttested(replica, signed);
    if (!bundle.matchesLocal(signed.attestation())) {
      conflicts.relay(replica, bundle, signed, out);
    }
  }

  /** Returns whether a replica other than this one is in any known validator set of the source. */
  private boolean isOtherValidator(ReplicaId replica) {
    return !replica.equals(self)
        && tables.known().stream().anyMatch(table -> table.indexOf(replica).isPresent());
  }

  /**
   * Returns whether a bundle is too far ahead to buffer its attestations and certificates. Always
   * false for a bundle that this replica has built and that uses collectors, because collectors
   * broadcast a certificate only once, so it must not be dropped.
   */
  private boolean isTooFarAhead(long sequence) {
    if (sequence <= certified + windowBundles) {
      return false;
    }
    PendingCertificate bundle = pending.get(sequence);
    return bundle == null || !bundle.route().hasCollectors();
  }

  /**
   * If the bundle uses collectors and enough stake has attested it, assembles its certificate, and
   * broadcasts the certificate if this replica is one of the collectors. This does not wait until
   * earlier bundles are certified: their certificates come from other collectors, so waiting would
   * limit the stream to one bundle per network delay.
   */
  private void collect(long nowMillis, PendingCertificate bundle, Consumer<CertifyEffect> out) {
    AttestationRoute route = bundle.route();
    if (!route.hasCollectors() || bundle.matchingCertificate().isPresent()) {
      return;
    }
    Certificate certificate = bundle.assemble().orElse(null);
    if (certificate == null) {
      return;
    }
    bundle.onCertificate(certificate);
    collectors.onCertificate(route, certificate.attestation().sequence(), self, nowMillis);
    if (route.collectors.contains(self)) {
      route.isShared = true;
      peers()
          .filter(collectors::isConnectedPeer)
          .forEach(peer -> out.accept(new CertifyEffect.SendCertificate(peer, certificate)));
    }
  }

  private void onCertificate(
      long nowMillis, ReplicaId from, Certificate certificate, Consumer<CertifyEffect> out) {
    collectors.clearSuspicion(from);
    long sequence = certificate.attestation().sequence();
    if (sequence <= certified || isTooFarAhead(sequence)) {
      return;
    }
    PendingCertificate bundle = getOrCreate(sequence);
    if (bundle.matchingCertificate().isEmpty()) {
      bundle.onCertificate(certificate);
      bundle.attestation().ifPresent(own -> reportDisagreement(own, certificate, out));
      if (bundle.matchingCertificate().isPresent()) {
        collectors.onCertificate(bundle.route(), sequence, from, nowMillis);
      }
    }
    advance(true, out);
  }

  /**
   * Reports a disagreement with each signer if a valid certificate differs from the local
   * attestation. The signers hold more stake than can be Byzantine, so in that case this replica's
   * own chain node is wrong.
   */
  private void reportDisagreement(
      Attestation own, Certificate certificate, Consumer<CertifyEffect> out) {
    Attestation theirs = certificate.attestation();
    if (!theirs.equals(own.withEpoch(theirs.epoch()))) {
      StakeTable table = tables.of(theirs.epoch()).orElseThrow();
      certificate.signers().stream()
          .mapToObj(table::replica)
          .forEach(peer -> out.accept(new CertifyEffect.Disagreement(peer, own, theirs)));
    }
  }

  /**
   * Emits certified bundles in sequence order. A bundle that peers have certified is emitted only
   * once this replica has built an identical one.
   */
  private void advance(boolean isNew, Consumer<CertifyEffect> out) {
    for (PendingCertificate next = pending.get(certified + 1);
        next != null && next.isBuilt();
        next = pending.get(certified + 1)) {
      Optional<Certificate> existing = next.matchingCertificate();
      Optional<Certificate> certificate = existing.isPresent() ? existing : next.assemble();
      if (certificate.isEmpty()) {
        return;
      }
      certified++;
      out.accept(new CertifyEffect.BundleCertified(next.take(certificate.get()), isNew));
      dropOld();
    }
  }

  private void onQuacked(long sequence, Consumer<CertifyEffect> out) {
    quacked = Math.max(quacked, sequence);
    if (sequence > certified) {
      certified = sequence;
      advance(true, out);
    }
    dropOld();
  }

  /**
   * Evicts the state of old certified bundles. A bundle that uses collectors is kept until it is
   * quacked. A faulty collector may have sent the certificate to this replica alone, and the other
   * replicas may then be unable to obtain one except from this replica.
   */
  private void dropOld() {
    while (!pending.isEmpty() && pending.firstKey() <= certified - KEPT_MAX) {
      PendingCertificate oldest = pending.firstEntry().getValue();
      if (oldest.route().hasCollectors() && pending.firstKey() > quacked) {
        return;
      }
      oldest.attestation().ifPresent(conflicts::onDropped);
      pending.pollFirstEntry();
    }
  }

  private void onTick(long nowMillis, Consumer<CertifyEffect> out) {
    if (uncertified() == 0) {
      return;
    }
    signAdmitted(out);
    boolean hasBacklog = Math.min(admitted, builtUpTo) - quacked > FlowLimits.BACKLOG_BUNDLES;
    if (admitted <= certified || (hasBacklog && certified > certifiedAtLastTick)) {
      // No attestation is outstanding, or the peers are working through a queue ([FLOW-4]).
      resendAtMillis = nowMillis + resendMillis;
    }
    certifiedAtLastTick = certified;
    if (nowMillis >= resendAtMillis) {
      resendAttestations(nowMillis, out);
    }
    int rank = 0;
    for (Map.Entry<Long, PendingCertificate> entry : pending.tailMap(certified, false).entrySet()) {
      PendingCertificate bundle = entry.getValue();
      if (bundle.route().hasCollectors() && bundle.matchingCertificate().isEmpty()) {
        if (!hasBacklog || !collectors.isQueuedInBacklog(bundle.route(), rank, nowMillis)) {
          List<ReplicaId> more =
              collectors.widen(bundle.route(), entry.getKey(), nowMillis, this::peers);
          bundle.own().ifPresent(own -> send(more.stream(), own, out));
        }
        rank++;
      }
    }
  }

  private void resendAttestations(long nowMillis, Consumer<CertifyEffect> out) {
    peers().forEach(peer -> sendPendingAttestations(peer, Certifier::isOverdue, out));
    if (resendMillis == RESEND_MILLIS_MAX) {
      renew(out);
    }
    resendMillis = Backoff.next(resendMillis, RESEND_MILLIS_MAX);
    resendAtMillis = nowMillis + resendMillis;
  }

  /**
   * Requests new signatures, in the current epoch, for uncertified bundles of earlier epochs, whose
   * validators may have left or lost their keys ([EPOCH-8]). The destination accepts the resulting
   * certificates once it trusts the current validator set.
   */
  private void renew(Consumer<CertifyEffect> out) {
    Epoch current = tables.newest().epoch();
    pending
        .tailMap(certified, false)
        .values()
        .forEach(bundle ->
            bundle
                .attestation()
                .filter(own -> bundle.isRenewalDue(current))
                .ifPresent(own -> out.accept(new CertifyEffect.Sign(own.withEpoch(current)))));
  }

  /**
   * Returns whether the bundle's attestation should be resent to all peers, because the bundle has
   * no collectors or all of them have failed.
   */
  private static boolean isOverdue(PendingCertificate bundle) {
    AttestationRoute route = bundle.route();
    return !route.hasCollectors()
        || (route.stage == AttestationRoute.Stage.EVERYBODY
            && bundle.matchingCertificate().isEmpty());
  }

  private void sendPendingAttestations(
      ReplicaId replica, Predicate<PendingCertificate> filter, Consumer<CertifyEffect> out) {
    pending.tailMap(certified, false).values().stream()
        .filter(filter)
        .forEach(bundle ->
            bundle
                .allOwn()
                .forEach(signed -> out.accept(new CertifyEffect.SendAttestation(replica, signed))));
  }

  private Optional<PendingCertificate> find(long sequence) {
    return Optional.ofNullable(pending.get(sequence));
  }

  /**
   * Returns the bundle's state if it is in memory. Otherwise creates it, unless the bundle is
   * already certified or too far ahead.
   */
  private Optional<PendingCertificate> getOrCreateInWindow(long sequence) {
    return pending.containsKey(sequence) || (sequence > certified && !isTooFarAhead(sequence))
        ? Optional.of(getOrCreate(sequence))
        : Optional.empty();
  }

  private PendingCertificate getOrCreate(long sequence) {
    return pending.computeIfAbsent(sequence, ignored -> new PendingCertificate());
  }
}
