package dev.mallard.cli.audit;

import dev.mallard.cli.common.HaltReports;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of {@code mallard audit}: the audit of two chains, together with their bridge nodes'
 * reports of halted streams.
 *
 * @param chainsWithoutStatus the chains of which no node was asked, so that a reorg may be
 *     unnoticed
 */
record ConnectionAudit(AuditReport audit, List<RsmId> chainsWithoutStatus) {
  /**
   * Audits the connection.
   *
   * @param coinValue the value of the first chain's native token in that of the second, if given
   */
  static ConnectionAudit run(
      Deployment first,
      Deployment second,
      RouteBounds bounds,
      Optional<BigDecimal> coinValue,
      List<Acknowledgement> acknowledged,
      HaltReports halts)
      throws IOException {
    AuditReport audit =
        Audit.run(
            new SnapshotSeries(first, second.id(), bounds),
            new SnapshotSeries(second, first.id(), bounds),
            coinValue,
            acknowledged);
    StreamId stream = new StreamId(first.id(), second.id());
    return new ConnectionAudit(
        audit.with(halts.findings()),
        Stream.of(stream, stream.reverse())
            .filter(direction -> !halts.sources().contains(direction))
            .map(StreamId::source)
            .toList());
  }

  Report report() {
    return new Report(
        AuditText.lines(audit, chainsWithoutStatus),
        AuditJson.of(audit, chainsWithoutStatus),
        verdict());
  }

  private Report.Verdict verdict() {
    if (!audit.mismatches().isEmpty()) {
      return Report.Verdict.FAILED;
    }
    return audit.isOk() ? Report.Verdict.OK : Report.Verdict.UNDECIDED;
  }
}
