package dev.mallard.app.cli;

import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.share.Mirror;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.Rules;
import dev.mallard.chain.etcd.share.Share;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LinkState;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard mirror status}, {@code reconcile status} and {@code ledger status}. */
@Command(
    name = "status",
    description = {
      "Show shared keys, replication progress and problems.",
      "Given a primary and its copy, it counts what would be lost now."
    },
    mixinStandardHelpOptions = true,
    footer = {"", "Exits with 1 if a cluster does not answer, or there is something to look at."})
final class LedgerStatusCommand implements Callable<Integer> {
  private static final int FINDINGS_SHOWN = 200;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "1..*",
      paramLabel = "LEDGER",
      converter = LedgerPlace.Converter.class,
      description = "A member of each cluster, and the bridge's prefix: http://host:2379/mallard/.")
  private List<URI> urls = List.of();

  @Option(names = "--dismiss", description = "Forgets the findings that it shows.")
  private boolean isDismissing;

  private final Map<RsmId, LedgerDesk> desks = new LinkedHashMap<>();
  private boolean isWell = true;

  @Override
  public Integer call() throws IOException {
    try {
      urls.forEach(this::open);
      for (LedgerDesk desk : desks.values()) {
        show(desk);
      }
    } finally {
      desks.values().forEach(LedgerDesk::close);
    }
    return isWell ? ExitCode.OK : ExitCode.FAILED;
  }

  /** In a disaster one of them is away. */
  private void open(URI url) {
    try {
      LedgerDesk desk = LedgerPlace.open(url);
      desks.put(desk.rsm(), desk);
    } catch (IOException away) {
      isWell = false;
      LedgerPlace.done(spec, "FAIL " + away.getMessage());
    }
  }

  private void show(LedgerDesk desk) throws IOException {
    StakeTable table = desk.table().table();
    LedgerPlace.done(
        spec,
        "chain "
            + desk.rsm()
            + " at "
            + desk.ledger().name()
            + ": "
            + table.size()
            + " nodes in epoch "
            + table.epoch());
    if (desk.links().isEmpty()) {
      row("connected to", "no other chain yet");
    }
    for (Map.Entry<RsmId, LinkState> link : new TreeMap<>(desk.links()).entrySet()) {
      row(
          "with chain " + link.getKey(),
          link.getValue().sent().count()
              + " messages sent, "
              + link.getValue().accepted().count()
              + " received");
      if (desk.ledger() instanceof EtcdLedger etcd) {
        show(new Sharing(etcd, desk, link.getKey()));
      }
    }
  }

  private void show(Sharing sharing) throws IOException {
    SharingStatus status = SharingStatus.of(sharing, FINDINGS_SHOWN);
    Rules rules = status.rules();
    row(
        rules.isPrimary() ? "primary of" : rules.isCopy() ? "copy of" : "shares",
        rules.shares().isEmpty()
            ? "no keys"
            : rules.shares().stream().map(Share::toString).collect(Collectors.joining(", ")));
    if (rules.isSending()) {
      row(
          "sent",
          status.sentRevision() == 0
              ? "no whole snapshot yet"
              : "up to revision " + status.sentRevision());
    }
    if (rules.isReceiving() && status.point().term() == rules.term()) {
      row("has of it", text(status.point()));
    }
    if (rules.isPrimary()) {
      showLag(sharing, status);
    }
    status.findings().forEach((key, what) -> row("finding", key + ": " + what));
    if (status.findingsCount() > FINDINGS_SHOWN) {
      row("", "and " + (status.findingsCount() - FINDINGS_SHOWN) + " more");
    }
    if (isDismissing) {
      status.dismiss(sharing);
      status = SharingStatus.of(sharing, 1);
    }
    status
        .trouble()
        .ifPresent(trouble -> {
          isWell = false;
          row("LOOK", trouble.what());
          row("", "-> " + trouble.remedy());
        });
  }

  private void showLag(Sharing primary, SharingStatus here) throws IOException {
    LedgerDesk desk = desks.get(primary.other());
    if (desk == null) {
      row("lag", "is known only with the other cluster's address too");
      return;
    }
    SharingStatus copy =
        SharingStatus.of(new Sharing(LedgerPlace.etcd(desk), desk, primary.desk().rsm()), 1);
    boolean isPromoted = copy.rules().isPrimary() && here.sentRevision() > 0;
    if (copy.point().revision() == 0
        || !(isPromoted || copy.point().term() == copy.rules().term())) {
      return;
    }
    Mirror.Lag lag = Mirror.lag(primary, copy.point());
    String bound = lag.isExact() ? "" : "at least ";
    if (!isPromoted) {
      boolean isNone = lag.isExact() && lag.changes() == 0;
      String age =
          copy.point().asOfMillis() == 0
              ? ""
              : String.format(
                  Locale.ROOT,
                  ", at most %.1f s",
                  (System.currentTimeMillis() - copy.point().asOfMillis()) / 1e3);
      row("lag", bound + lag.revisions() + " revisions" + (isNone ? ", 0 s" : age));
    }
    row(
        isPromoted ? "never copied" : "lost if it died",
        bound + lag.changes() + " changes, behind revision " + copy.point().revision());
  }

  static String text(RecoveryPoint point) {
    return (point.revision() == 0
            ? "no whole snapshot"
            : "revision " + point.revision() + (point.isWhole() ? "" : " and a part of later ones"))
        + (point.asOfMillis() == 0
            ? ""
            : ", all writes before " + Instant.ofEpochMilli(point.asOfMillis()));
  }

  private void row(String name, String value) {
    LedgerPlace.done(spec, String.format(Locale.ROOT, "  %-16s %s", name, value));
  }
}
