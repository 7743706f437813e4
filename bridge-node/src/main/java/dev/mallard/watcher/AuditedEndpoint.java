package dev.mallard.watcher;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.operations.flow.audit.BundleCount;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The data that audits have read through one endpoint. One audit uses it at a time. */
final class AuditedEndpoint {
  /** How often all logs are read again, in case the RPC had omitted one. */
  private static final Duration RESCAN_INTERVAL = Duration.ofDays(1);

  private final WatchContext context;
  private final Chains chains;

  /**
   * Supplies the chain file with this endpoint's URL, and the token routes that are listed at
   * present.
   */
  private final Supplier<ChainDescriptor> file;

  private final String name;
  private final BooleanSupplier isChainAdvancing;
  private Saved saved;
  private Optional<SnapshotSeries> series = Optional.empty();
  private Instant scannedAt = Instant.EPOCH;

  /**
   * The inputs with which the current scan of the logs ({@code series}) began: this chain's
   * deployment, and the token routes and gas pools in the other chain's file. If either changes,
   * the logs are scanned again.
   */
  private List<Object> scannedInputs = List.of();

  /**
   * Every token route that the chain file has listed, at the watcher's start or at any audit since.
   */
  private final Set<BridgeAddress> knownRoutes;

  private boolean hadMismatch;

  /**
   * The stored progress of checking the sequence numbers of the bundles that the Inbox accepts.
   *
   * @param bundle the last accepted bundle whose number was right or could not be checked
   * @param falseBundle the alert for a later bundle with a wrong number, if there is one
   */
  record Saved(BundleEnd bundle, Optional<Alert> falseBundle) {}

  AuditedEndpoint(
      WatchContext context,
      Chains chains,
      Supplier<ChainDescriptor> file,
      String name,
      BooleanSupplier isChainAdvancing)
      throws IOException {
    this.context = context;
    this.chains = chains;
    this.file = file;
    this.knownRoutes = new HashSet<>(file.get().applications().routes());
    this.name = context.scope().qualify(name);
    this.isChainAdvancing = isChainAdvancing;
    this.saved =
        context
            .store()
            .read(this.name, Saved.class)
            .orElse(new Saved(BundleEnd.START, Optional.empty()));
  }

  /** Audits the connection through this endpoint and one of the other chain. */
  AuditReport auditWith(AuditedEndpoint other) throws IOException {
    AuditReport report = auditOnce(other);
    if (!report.mismatches().isEmpty() && !(hadMismatch && other.hadMismatch)) {
      // One faulty RPC response can cause a mismatch. A new mismatch is therefore reported only if
      // it persists after all logs have been read again.
      series = Optional.empty();
      other.series = Optional.empty();
      report = auditOnce(other);
    }
    onReport(report, other);
    other.onReport(report, this);
    return report;
  }

  private AuditReport auditOnce(AuditedEndpoint other) throws IOException {
    Instant start = context.now();
    ChainDescriptor own = file.get();
    ChainDescriptor remote = other.file.get();
    List<Acknowledgement> acknowledged =
        new ArrayList<>(
            context
                .settings()
                .acknowledged()
                .getOrDefault(Set.of(own.id(), remote.id()), List.of()));
    Set<TokenId> dropped = droppedRoutes(own);
    dropped.addAll(other.droppedRoutes(remote));
    acknowledged.removeIf(one -> dropped.contains(one.token()));
    AuditReport report =
        Audit.run(series(own, remote), other.series(remote, own), Optional.empty(), acknowledged);
    requireRecent(report.chains().getFirst(), start);
    other.requireRecent(report.chains().getLast(), start);
    return report;
  }

  /** Returns the routes that were listed since the start, and that a file no longer lists. */
  private Set<TokenId> droppedRoutes(ChainDescriptor present) {
    List<BridgeAddress> listed = present.applications().routes();
    knownRoutes.addAll(listed);
    return knownRoutes.stream()
        .filter(route -> !listed.contains(route))
        .map(route -> new TokenId(present.id(), route))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Fails if this endpoint's newest block is old although the chain is advancing, so that the audit
   * moves to a working endpoint. If the whole chain has halted, the audit continues, because its
   * warnings about the other chain still matter.
   */
  private void requireRecent(AuditReport.Chain chain, Instant start) throws IOException {
    if (context.settings().isStalled(chain.time(), start) && isChainAdvancing.getAsBoolean()) {
      throw new IOException(
          "an RPC of " + chain.label() + " has stalled at block " + chain.block());
    }
  }

  /**
   * Returns an alert if the last bundle that this chain has accepted has another sequence number
   * than the source chain implies.
   */
  Optional<Alert> falseBundle() {
    return saved.falseBundle();
  }

  private SnapshotSeries series(ChainDescriptor own, ChainDescriptor remote) throws IOException {
    Deployment chain = chains.open(own);
    List<Object> inputs = List.of(chain, remote.applications());
    if (series.isEmpty()
        || context.hasPassed(RESCAN_INTERVAL, scannedAt)
        || !inputs.equals(scannedInputs)) {
      series =
          Optional.of(new SnapshotSeries(chain, remote.id(), context.settings().routeBounds()));
      scannedInputs = inputs;
      scannedAt = context.now();
    }
    return series.orElseThrow();
  }

  private void onReport(AuditReport report, AuditedEndpoint source) throws IOException {
    hadMismatch = !report.mismatches().isEmpty();
    if (report.streams().stream()
        .anyMatch(one -> one.destination().equals(file.get().id()) && one.isGenuine())) {
      checkBundle(chains.open(source.file.get()), chains.open(file.get()));
    }
    context.store().write(name, saved);
  }

  private void checkBundle(Deployment source, Deployment destination) throws IOException {
    Snapshot newest = destination.pin(source.id(), Snapshot.Scope.STREAMS);
    BundleEnd last = newest.readAccepted();
    if (!last.equals(newest.readAccepted())) {
      throw new IOException(
          "the RPC of " + destination.label() + " returned an inconsistent Inbox");
    }
    long count = last.position().count();
    BundleEnd known = saved.bundle();
    if (count < known.position().count()
        || count > source.outbox().stream(destination.id()).count()) {
      return; // One of the RPCs lags.
    }
    OptionalLong expected = BundleCount.numberOf(source, destination.id(), known, count);
    if (expected.isEmpty() && saved.falseBundle().isPresent()) {
      return; // Only an exact count ends the alert.
    }
    // Even if the source has pruned the logs, the bundle's number has an upper bound, because each
    // bundle holds at least one entry.
    long highest = known.sequence() + count - known.position().count();
    if (last.sequence() == expected.orElse(Math.min(last.sequence(), highest))) {
      saved = new Saved(last, Optional.empty());
      return;
    }
    Alert alert =
        Alert.at(
            AlertKind.BUNDLE_NUMBER,
            destination.id(),
            (destination.label()
                    + " has accepted a certificate that puts entry "
                    + count
                    + " in bundle "
                    + last.sequence())
                + (", but "
                    + source.label()
                    + " has it in "
                    + (expected.isPresent() ? "bundle " + expected.getAsLong() : "an earlier one")),
            "no payout is forged, but the signers can forge one: see docs/operate/RECOVERY.md");
    saved = new Saved(known, Optional.of(alert));
  }
}
