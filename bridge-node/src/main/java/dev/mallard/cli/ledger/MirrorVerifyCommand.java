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
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard mirror verify}: compares an etcd copy with its primary. */
@Command(
    name = "verify",
    description = {
      "Compare every key, value and lease of a copy with its primary.",
      "It compares the revision that the copy has reached, so clients may keep writing."
    },
    footer = {"", "Exits with 1 if a key differs, or a cluster was restored from a backup."})
final class MirrorVerifyCommand extends BaseCommand {
  @Parameters(
      index = "0",
      paramLabel = "PRIMARY",
      converter = LedgerOptions.Converter.class,
      description = "A member of the primary and the bridge's prefix: http://host:2379/mallard/.")
  private URI primaryUrl = URI.create("");

  @Parameters(
      index = "1",
      paramLabel = "COPY",
      converter = LedgerOptions.Converter.class,
      description = "The same for the copy.")
  private URI copyUrl = URI.create("");

  @Mixin private JsonOption json = new JsonOption();

  @JsonPropertyOrder("rollback")
  record Report(
      @JsonUnwrapped Optional<LedgerJson.Problem> rollback,
      Optional<Long> laterChanges,
      boolean ok,
      long revision,
      long keys,
      long differencesCount,
      List<LedgerJson.Finding> differences) {}

  @Override
  public Integer call() throws IOException {
    return LedgerOptions.withClient(
        primaryUrl,
        primaryClient ->
            LedgerOptions.withClient(copyUrl, copyClient -> verify(primaryClient, copyClient)));
  }

  private int verify(LedgerDesk primaryClient, LedgerDesk copyClient) throws IOException {
    Sharing primary =
        new Sharing(LedgerOptions.etcd(primaryClient), primaryClient, copyClient.rsm());
    Sharing copy = new Sharing(LedgerOptions.etcd(copyClient), copyClient, primaryClient.rsm());

    Optional<SharingStatus.Trouble> rollback = StreamHistory.rollback(primaryClient, copyClient);
    rollback.ifPresent(trouble -> {
      json.printText("FAIL " + trouble.what());
      json.printText("     -> " + trouble.remedy());
    });
    Verification verification = Verification.of(primary, copy, rollback.isPresent());
    verification
        .first()
        .forEach((key, difference) -> json.printText("  " + key + ": " + difference));
    json.printText(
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
        json.printText(
            (lag.isExact() ? "" : "At least ")
                + lag.changes()
                + " later changes were not compared.");
      }
      if (verification.differences() > 0) {
        json.printText("`mallard mirror start` resynchronizes the copy.");
      }
    }
    boolean isEqual = rollback.isEmpty() && verification.differences() == 0;
    json.print(
        new Report(
            rollback.map(trouble -> new LedgerJson.Problem(trouble.what(), trouble.remedy())),
            laterChanges,
            isEqual,
            verification.revision(),
            verification.keys(),
            verification.differences(),
            LedgerJson.Finding.all(verification.first())));
    return isEqual ? ExitCode.OK : ExitCode.FAILED;
  }
}
