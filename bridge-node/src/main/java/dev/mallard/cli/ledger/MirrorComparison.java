package dev.mallard.cli.ledger;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.mallard.chain.etcd.share.Mirror;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.etcd.share.StreamHistory;
import dev.mallard.chain.etcd.share.Verification;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares an etcd copy with its primary, for {@code mallard mirror verify}. */
final class MirrorComparison {
  private MirrorComparison() {}

  @JsonPropertyOrder("rollback")
  record Document(
      @JsonUnwrapped Optional<LedgerJson.Problem> rollback,
      Optional<Long> laterChanges,
      boolean ok,
      long revision,
      long keys,
      long differencesCount,
      List<LedgerJson.Finding> differences) {}

  /**
   * Compares the keys, and passes each result to {@code text} at once. The report fails if a key
   * differs, or a cluster was restored from a backup.
   */
  static Report read(LedgerDesk primaryClient, LedgerDesk copyClient, Consumer<String> text)
      throws IOException {
    Sharing primary =
        new Sharing(LedgerOptions.etcd(primaryClient), primaryClient, copyClient.rsm());
    Sharing copy = new Sharing(LedgerOptions.etcd(copyClient), copyClient, primaryClient.rsm());

    Optional<SharingStatus.Trouble> rollback = StreamHistory.rollback(primaryClient, copyClient);
    rollback.ifPresent(trouble -> {
      text.accept("FAIL " + trouble.what());
      text.accept("     -> " + trouble.remedy());
    });
    Verification verification = Verification.of(primary, copy, rollback.isPresent());
    verification.first().forEach((key, difference) -> text.accept("  " + key + ": " + difference));
    text.accept(
        (verification.differences() == 0
                ? "All " + verification.keys() + " keys are equal"
                : verification.differences() + " of " + verification.keys() + " keys differ")
            + " in the primary's revision "
            + verification.revision()
            + ".");
    Optional<Long> laterChanges = Optional.empty();
    if (rollback.isEmpty()) {
      Mirror.Lag lag =
          Mirror.lag(
              primary, new RecoveryPoint(0, verification.revision(), /* isWhole= */ true, 0));
      laterChanges = Optional.of(lag.changes());
      if (lag.changes() > 0 || !lag.isExact()) {
        text.accept(
            (lag.isExact() ? "" : "At least ")
                + lag.changes()
                + " later changes were not compared.");
      }
      if (verification.differences() > 0) {
        text.accept("`mallard mirror start` resynchronizes the copy.");
      }
    }
    boolean isEqual = rollback.isEmpty() && verification.differences() == 0;
    Document document =
        new Document(
            rollback.map(trouble -> new LedgerJson.Problem(trouble.what(), trouble.remedy())),
            laterChanges,
            isEqual,
            verification.revision(),
            verification.keys(),
            verification.differences(),
            LedgerJson.Finding.all(verification.first()));
    return Report.of(List.of(), document, isEqual);
  }
}
