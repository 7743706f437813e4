package dev.mallard.app.cli;

import dev.mallard.chain.etcd.share.Mirror;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.etcd.share.StreamHistory;
import dev.mallard.chain.etcd.share.Verification;
import dev.mallard.chain.ledger.LedgerDesk;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard mirror verify}. */
@Command(
    name = "verify",
    description = {
      "Compare every key, value and lease of a copy with its primary.",
      "It compares the revision that the copy has reached, so clients may keep writing."
    },
    mixinStandardHelpOptions = true,
    footer = {"", "Exits with 1 if a key differs, or a cluster was restored from a backup."})
final class MirrorVerifyCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "PRIMARY",
      converter = LedgerOptions.Converter.class,
      description = "A member and the bridge's prefix: http://host:2379/mallard/.")
  private URI primaryUrl = URI.create("");

  @Parameters(
      index = "1",
      paramLabel = "COPY",
      converter = LedgerOptions.Converter.class,
      description = "The same for the copy.")
  private URI copyUrl = URI.create("");

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    return LedgerOptions.use(
        primaryUrl, here -> LedgerOptions.use(copyUrl, there -> verify(here, there)));
  }

  private int verify(LedgerDesk here, LedgerDesk there) throws IOException {
    Sharing primary = new Sharing(LedgerOptions.etcd(here), here, there.rsm());
    Sharing copy = new Sharing(LedgerOptions.etcd(there), there, here.rsm());
    PrintWriter out = json.text();
    JsonObject report = new JsonObject();
    Optional<SharingStatus.Trouble> rollback = StreamHistory.rollback(here, there);
    rollback.ifPresent(trouble -> {
      out.println("FAIL " + trouble.what());
      out.println("     -> " + trouble.remedy());
      out.flush();
      report.put("problem", trouble.what()).put("remedy", trouble.remedy());
    });
    Verification found = Verification.of(primary, copy, rollback.isPresent());
    JsonArray first = new JsonArray();
    found
        .first()
        .forEach((key, how) -> {
          out.println("  " + key + ": " + how);
          first.add(new JsonObject().put("key", key.toString()).put("detail", how));
        });
    out.println(
        (found.differences() == 0
                ? "All " + found.keys() + " keys are equal"
                : found.differences() + " of " + found.keys() + " keys differ")
            + " in the primary's revision "
            + found.revision()
            + ".");
    if (rollback.isEmpty()) {
      Mirror.Lag lag =
          Mirror.lag(primary, new RecoveryPoint(0, found.revision(), /* isWhole= */ true, 0));
      report.put("laterChanges", lag.changes());
      if (lag.changes() > 0 || !lag.isExact()) {
        out.println(
            (lag.isExact() ? "" : "At least ")
                + lag.changes()
                + " later changes were not compared.");
      }
      if (found.differences() > 0) {
        out.println("`mallard mirror start` resynchronizes the copy.");
      }
    }
    boolean isEqual = rollback.isEmpty() && found.differences() == 0;
    json.print(
        report
            .put("ok", isEqual)
            .put("revision", found.revision())
            .put("keys", found.keys())
            .put("differencesCount", found.differences())
            .put("differences", first));
    return isEqual ? ExitCode.OK : ExitCode.FAILED;
  }
}
