package dev.mallard.watch;

import dev.mallard.bridge.audit.Audit;
import dev.mallard.bridge.audit.BundleCount;
import dev.mallard.bridge.audit.SnapshotSeries;
import dev.mallard.family.Chains;
import dev.mallard.family.Deployment;
import dev.mallard.family.Snapshot;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.model.audit.AuditReport;
import dev.mallard.family.model.audit.StreamProgress;
import dev.mallard.family.model.stream.BundleEnd;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Audits the connection repeatedly through one endpoint of each chain. Calls must not overlap. */
final class RepeatedAudit {
  /** How often all logs are read again, in case the RPC had omitted one. */
  private static final Duration RESCAN_INTERVAL = Duration.ofDays(1);

  private final WatchContext context;
  private final Chains chains;
  private final ChainDescriptor first;
  private final ChainDescriptor second;
  private final String name;
  private final Map<String, BundleEnd> bundles;
  private final Map<String, Alert> falseBundles;
  private List<SnapshotSeries> series = List.of();
  private Instant scannedAt = Instant.EPOCH;
  private boolean hadMismatch;

  /** A report, and an alert for each stream whose last bundle has a false number. */
  record Result(AuditReport report, List<Alert> falseBundles) {}

  /** Each stream's last bundle whose number was right, or could not be checked, and its alert. */
  record Saved(Map<String, BundleEnd> bundles, Map<String, Alert> falseBundles) {}

  RepeatedAudit(
      WatchContext context, Chains chains, ChainDescriptor first, ChainDescriptor second, int index)
      throws IOException {
    this.context = context;
    this.chains = chains;
    this.first = first;
    this.second = second;
    this.name = "audit-" + (index + 1);
    Saved saved = context.store().read(name, Saved.class).orElse(new Saved(Map.of(), Map.of()));
    this.bundles = new HashMap<>(saved.bundles());
    this.falseBundles = new HashMap<>(saved.falseBundles());
  }

  Result run() throws IOException {
    AuditReport report = audit(series.isEmpty() || context.hasPassed(RESCAN_INTERVAL, scannedAt));
    if (!report.mismatches().isEmpty() && !hadMismatch) {
      // One faulty response can cause a mismatch, so a new one must survive a fresh start.
      report = audit(/* rescans= */ true);
    }
    hadMismatch = !report.mismatches().isEmpty();
    for (StreamProgress stream : report.streams()) {
      if (stream.isGenuine()) {
        checkBundle(open(stream.source()), open(stream.destination()));
      }
    }
    context.store().write(name, new Saved(Map.copyOf(bundles), Map.copyOf(falseBundles)));
    return new Result(report, List.copyOf(falseBundles.values()));
  }

  private AuditReport audit(boolean rescans) throws IOException {
    if (rescans) {
      series =
          List.of(
              new SnapshotSeries(chains.open(first), second.id()),
              new SnapshotSeries(chains.open(second), first.id()));
      scannedAt = context.now();
    }
    return Audit.run(series.getFirst(), series.getLast(), Optional.empty());
  }

  private Deployment open(RsmId chain) throws IOException {
    return chains.open(first.id().equals(chain) ? first : second);
  }

  private void checkBundle(Deployment source, Deployment destination) throws IOException {
    String stream = new StreamId(source.id(), destination.id()).toString();
    Snapshot newest = destination.pin(source.id(), Snapshot.Scope.STREAMS);
    BundleEnd last = newest.readAccepted();
    if (!last.equals(newest.readAccepted())) {
      throw new IOException(
          "the RPC of " + destination.label() + " returned an inconsistent Inbox");
    }
    long count = last.position().last();
    BundleEnd known = bundles.getOrDefault(stream, BundleEnd.START);
    if (count < known.position().last()
        || count > source.outbox().stream(destination.id()).last()) {
      return; // One of the RPCs lags.
    }
    OptionalLong expected = BundleCount.numberOf(source, destination.id(), known, count);
    if (expected.isEmpty() && falseBundles.containsKey(stream)) {
      return; // Only an exact count ends the alert.
    }
    // Even if the entries are pruned, each bundle has at least one.
    long highest = known.sequence() + count - known.position().last();
    if (last.sequence() == expected.orElse(Math.min(last.sequence(), highest))) {
      bundles.put(stream, last);
      falseBundles.remove(stream);
      return;
    }
    falseBundles.put(
        stream,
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
            "no payout is forged, but the signers can forge one: see \"Recovery after a forgery\" in docs/SECURITY.md"));
  }
}
