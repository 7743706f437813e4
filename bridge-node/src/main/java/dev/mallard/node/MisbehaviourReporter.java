package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.SignedStatement;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits stored equivocation evidence to the local chain, so that the validator is slashed
 * ([CERT-3], [EPOCH-7]). Once a report needs no further step, its evidence is marked as settled in
 * the store and is not submitted again. Not thread-safe.
 */
final class MisbehaviourReporter {
  private static final long PAUSE_SECONDS_MIN = 30;
  private static final long PAUSE_SECONDS_MAX = 3_600;
  private static final Logger LOG = LoggerFactory.getLogger(MisbehaviourReporter.class);

  private final ChainConnector chain;
  private final List<StreamId> outgoing;
  private final BridgeStore store;
  private final InstantSource clock;

  /** The unfinished on-chain report for each piece of equivocation evidence. */
  private final Map<StoreWrite.Evidence, PendingReport> pending = new HashMap<>();

  /** A pending report, with its back-off after failures. */
  private static final class PendingReport {
    private final LieReport report;
    private long pauseSeconds = PAUSE_SECONDS_MIN;
    private long notBefore;

    PendingReport(LieReport report) {
      this.report = report;
    }
  }

  /**
   * Creates a reporter.
   *
   * @param outgoing the streams that the local validators certify, whose evidence is reported
   */
  MisbehaviourReporter(
      ChainConnector chain, List<StreamId> outgoing, BridgeStore store, InstantSource clock) {
    this.chain = chain;
    this.outgoing = List.copyOf(outgoing);
    this.store = store;
    this.clock = clock;
  }

  /**
   * Takes the next step in reporting each stored equivocation to the chain, skipping reports that
   * are finished. This method blocks. A failed step is retried in a later call.
   *
   * @param turnsAhead the number of validators that are scheduled to report before this node; the
   *     node waits for each, so that only one validator pays for a report
   */
  void proceed(int turnsAhead) {
    List<StoreWrite.Evidence> unsettled = new ArrayList<>();
    try {
      for (StreamId stream : outgoing) {
        unsettled.addAll(store.readEvidence(stream));
      }
    } catch (StoreException unreadable) { // The store's health check reports this.
      LOG.debug("could not read stored evidence: {}", unreadable.getMessage());
      return;
    }
    unsettled.removeIf(StoreWrite.Evidence::isSettled);
    pending.keySet().retainAll(unsettled);
    unsettled.forEach(evidence -> proceed(evidence, turnsAhead));
  }

  private void proceed(StoreWrite.Evidence evidence, int turnsAhead) {
    PendingReport entry = pending.computeIfAbsent(evidence, this::pending);
    long seconds = clock.instant().getEpochSecond();
    if (seconds < entry.notBefore) {
      return;
    }
    try {
      LieReport.Stage stage = entry.report.proceed(turnsAhead);
      entry.pauseSeconds = PAUSE_SECONDS_MIN;
      if (stage != LieReport.Stage.OPEN) {
        settle(evidence, stage);
      }
    } catch (IOException | RuntimeException failed) { // Malformed RPC data throws RuntimeException.
      entry.notBefore = seconds + entry.pauseSeconds;
      LOG.warn(
          "stream {}: validator {} equivocated, and reporting it to the chain failed: {}. Retrying"
              + " in {} s",
          evidence.stream(),
          evidence.replica().key(),
          failed.getMessage(),
          entry.pauseSeconds);
      entry.pauseSeconds = Backoff.next(entry.pauseSeconds, PAUSE_SECONDS_MAX);
    }
  }

  private PendingReport pending(StoreWrite.Evidence evidence) {
    return new PendingReport(
        chain.report(
            evidence.replica().key(),
            Stream.of(evidence.one(), evidence.other())
                .map(MisbehaviourReporter::statement)
                .toList()));
  }

  private static SignedStatement statement(SignedAttestation signed) {
    Attestation attestation = signed.attestation();
    return new SignedStatement(
        attestation.stream(),
        attestation.epoch(),
        attestation.sequence(),
        attestation.count(),
        attestation.acc(),
        attestation.header(),
        signed.signature().compact());
  }

  /**
   * Logs the report's outcome, and records in the store that the evidence needs no further
   * reporting. If the write fails, the next call of {@link #proceed(int)} repeats it.
   */
  private void settle(StoreWrite.Evidence evidence, LieReport.Stage stage) {
    LOG.warn(
        "stream {}: validator {}, which equivocated, {}",
        evidence.stream(),
        evidence.replica().key(),
        stage.text());
    CompletableFuture<Void> _ = store.commit(List.of(evidence.settled()));
  }
}
