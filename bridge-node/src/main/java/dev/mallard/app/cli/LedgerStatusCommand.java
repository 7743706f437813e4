package dev.mallard.app.cli;

import dev.mallard.chain.Printable;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdStatus;
import dev.mallard.chain.etcd.share.Capacity;
import dev.mallard.chain.etcd.share.Mirror;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import dev.mallard.chain.etcd.share.RevisionBump;
import dev.mallard.chain.etcd.share.Rules;
import dev.mallard.chain.etcd.share.Share;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.etcd.share.StreamHistory;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LinkState;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
      converter = LedgerOptions.Converter.class,
      description = "A member of each cluster, and the bridge's prefix: http://host:2379/mallard/.")
  private List<URI> urls = List.of();

  @Option(
      names = "--dismiss",
      description = "Forgets the findings that it shows, and a pending revision bump.")
  private boolean isDismissing;

  @Mixin private JsonOption json = new JsonOption();

  private final Map<RsmId, LedgerDesk> desks = new LinkedHashMap<>();
  private final JsonArray errors = new JsonArray();
  private boolean isWell = true;

  @Override
  public Integer call() throws IOException {
    JsonArray chains = new JsonArray();
    try {
      urls.forEach(this::open);
      for (LedgerDesk desk : desks.values()) {
        chains.add(show(desk));
      }
    } finally {
      desks.values().forEach(LedgerDesk::close);
    }
    json.print(new JsonObject().put("ok", isWell).put("chains", chains).put("errors", errors));
    return isWell ? ExitCode.OK : ExitCode.FAILED;
  }

  /** In a disaster one of them is away. */
  private void open(URI url) {
    try {
      LedgerDesk desk = LedgerOptions.open(url);
      if (desks.putIfAbsent(desk.rsm(), desk) != null) {
        spec.commandLine()
            .getErr()
            .println(
                "warning: "
                    + desk.ledger().name()
                    + " is chain "
                    + desk.rsm()
                    + " again, and is left out");
        spec.commandLine().getErr().flush();
        desk.close();
      }
    } catch (IOException away) {
      isWell = false;
      errors.add(String.valueOf(away.getMessage()));
      json.text().println("FAIL " + away.getMessage());
    }
  }

  private JsonObject show(LedgerDesk desk) throws IOException {
    StakeTable table = desk.table().table();
    JsonArray links = new JsonArray();
    json.text()
        .println(
            "chain "
                + desk.rsm()
                + " at "
                + desk.ledger().name()
                + ": "
                + table.size()
                + " nodes in epoch "
                + table.epoch());
    JsonObject described = new JsonObject();
    if (desk.ledger() instanceof EtcdLedger etcd) {
      described.put("database", show(etcd.member().status()));
    }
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
      JsonObject one =
          new JsonObject()
              .put("chain", link.getKey().value())
              .put("sent", link.getValue().sent().count())
              .put("received", link.getValue().accepted().count());
      desk.digestsFrom(link.getKey())
          .ifPresent(block -> {
            row("ledger", "holds only digests since block " + block);
            one.put("digestsFromBlock", block);
          });
      boolean isRolledBack = showRollback(desk, link.getKey(), one);
      if (desk.ledger() instanceof EtcdLedger etcd) {
        one.put("sharing", show(new Sharing(etcd, desk, link.getKey()), isRolledBack));
      }
      links.add(one);
    }
    return described
        .put("chain", desk.rsm().value())
        .put("ledger", desk.ledger().name())
        .put("nodes", table.size())
        .put("epoch", table.epoch().number())
        .put("links", links);
  }

  private JsonObject show(EtcdStatus status) {
    row("etcd " + status.version(), new Capacity(status).toString());
    JsonObject described =
        new JsonObject()
            .put("version", status.version())
            .put("bytes", status.dbBytes())
            .put("bytesInUse", status.inUseBytes())
            .put("alarms", new JsonArray(status.alarms()));
    return status.quotaBytes() == 0 || status.quotaBytes() == Long.MAX_VALUE
        ? described
        : described.put("quotaBytes", status.quotaBytes());
  }

  /** Only both ledgers together tell. */
  private boolean showRollback(LedgerDesk desk, RsmId other, JsonObject link) throws IOException {
    LedgerDesk there = desks.get(other);
    Optional<SharingStatus.Trouble> rollback =
        there == null ? Optional.empty() : StreamHistory.rollback(desk, there);
    rollback.ifPresent(trouble -> look(trouble, link));
    return rollback.isPresent();
  }

  private void look(SharingStatus.Trouble trouble, JsonObject described) {
    isWell = false;
    row("LOOK", trouble.what());
    row("", "-> " + trouble.remedy());
    described.put("problem", trouble.what()).put("remedy", trouble.remedy());
  }

  private JsonObject show(Sharing sharing, boolean isRolledBack) throws IOException {
    SharingStatus status = SharingStatus.of(sharing, FINDINGS_SHOWN);
    Rules rules = status.rules();
    JsonObject described = describe(status);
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
    if (rules.isPrimary() && !isRolledBack) {
      showLag(sharing, status).ifPresent(lag -> described.put("lag", lag));
    }
    status.findings().forEach((key, what) -> row("finding", key + ": " + what));
    if (status.findingsCount() > FINDINGS_SHOWN) {
      row("", "and " + (status.findingsCount() - FINDINGS_SHOWN) + " more");
    }
    if (isDismissing) {
      status.dismiss(sharing);
      status = SharingStatus.of(sharing, 1);
    }
    Optional<SharingStatus.Trouble> trouble = status.trouble();
    RevisionBump.pending(sharing)
        .ifPresent(bump -> {
          described.put("pendingRevisionBump", bump.amount());
          if (!trouble.equals(Optional.of(bump.trouble()))) {
            row("warning", bump.trouble().what());
            row("", "-> " + bump.trouble().remedy());
          }
        });
    trouble.ifPresent(found -> look(found, described));
    return described;
  }

  private static JsonObject describe(SharingStatus status) {
    Rules rules = status.rules();
    JsonArray findings = new JsonArray();
    status
        .findings()
        .forEach((key, what) ->
            findings.add(new JsonObject().put("key", key.toString()).put("detail", what)));
    JsonObject sharing =
        new JsonObject()
            .put("role", rules.isPrimary() ? "primary" : rules.isCopy() ? "copy" : "peer")
            .put("shares", JsonOption.array(rules.shares(), LedgerStatusCommand::describe))
            .put("findingsCount", status.findingsCount())
            .put("findings", findings);
    if (rules.isSending()) {
      sharing.put("sentRevision", status.sentRevision());
    }
    RecoveryPoint point = status.point();
    if (rules.isReceiving() && point.term() == rules.term()) {
      sharing.put("receivedRevision", point.revision()).put("isWhole", point.isWhole());
      if (point.asOfMillis() != 0) {
        sharing.put("asOf", Instant.ofEpochMilli(point.asOfMillis()).toString());
      }
    }
    return sharing;
  }

  private static JsonObject describe(Share share) {
    return new JsonObject()
        .put("here", share.here().toString())
        .put("there", share.there().toString())
        .put("direction", share.way().name().toLowerCase(Locale.ROOT));
  }

  private Optional<JsonObject> showLag(Sharing primary, SharingStatus here) throws IOException {
    LedgerDesk desk = desks.get(primary.other());
    if (desk == null) {
      row("lag", "is known only with the other cluster's address too");
      return Optional.empty();
    }
    SharingStatus copy =
        SharingStatus.of(new Sharing(LedgerOptions.etcd(desk), desk, primary.desk().rsm()), 1);
    boolean isPromoted = copy.rules().isPrimary() && here.sentRevision() > 0;
    if (copy.point().revision() == 0
        || !(isPromoted || copy.point().term() == copy.rules().term())) {
      return Optional.empty();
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
    return Optional.of(
        new JsonObject()
            .put("revisions", lag.revisions())
            .put("changes", lag.changes())
            .put("isExact", lag.isExact())
            .put("copyRevision", copy.point().revision())
            .put("isCopyPromoted", isPromoted));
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
    json.text().println(String.format(Locale.ROOT, "  %-16s %s", name, Printable.of(value)));
  }
}
