package dev.mallard.cli.ledger;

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
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.text.Plural;
import dev.mallard.text.Report;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the shared keys, replication progress and problems of ledgers such as etcd clusters, and
 * prints each result as soon as it is read.
 */
final class LedgerStatus {
  private static final int FINDINGS_SHOWN = 200;

  private final boolean isDismissing;
  private final Feedback feedback;
  private final Map<RsmId, LedgerDesk> clients = new LinkedHashMap<>();
  private final List<String> errors = new ArrayList<>();
  private boolean isHealthy = true;

  private LedgerStatus(boolean isDismissing, Feedback feedback) {
    this.isDismissing = isDismissing;
    this.feedback = feedback;
  }

  /**
   * Reads the ledgers in turn. The report fails if one is unreachable, or has a problem.
   *
   * @param isDismissing whether to clear the findings that are shown
   */
  static Report read(List<URI> urls, boolean isDismissing, Feedback feedback) throws IOException {
    LedgerStatus status = new LedgerStatus(isDismissing, feedback);
    List<LedgerJson.Chain> chains = new ArrayList<>();
    try {
      urls.forEach(status::open);
      for (LedgerDesk client : status.clients.values()) {
        chains.add(status.show(client));
      }
    } finally {
      status.clients.values().forEach(LedgerDesk::close);
    }
    return Report.of(
        List.of(), new LedgerJson(status.isHealthy, chains, status.errors), status.isHealthy);
  }

  /**
   * Opens a ledger. A failure is reported but does not abort the command, so that the operator can
   * still inspect the surviving etcd cluster when the other is down.
   */
  private void open(URI url) {
    try {
      LedgerDesk client = LedgerOptions.open(url);
      if (clients.putIfAbsent(client.rsm(), client) != null) {
        feedback.warn(
            client.ledger().name() + " is ignored: chain " + client.rsm() + " was already given");
        client.close();
      }
    } catch (IOException unreachable) {
      isHealthy = false;
      errors.add(String.valueOf(unreachable.getMessage()));
      feedback.println("FAIL " + unreachable.getMessage());
    }
  }

  private LedgerJson.Chain show(LedgerDesk client) throws IOException {
    StakeTable table = client.table().table();

    feedback.println(
        "chain "
            + client.rsm()
            + " at "
            + client.ledger().name()
            + ": "
            + Plural.of(table.size(), "node")
            + " in epoch "
            + table.epoch());
    Optional<LedgerJson.Database> database = Optional.empty();
    if (client.ledger() instanceof EtcdLedger etcd) {
      EtcdStatus status = etcd.member().status();
      row("etcd " + status.version(), new Capacity(status).toString());
      status.versionWarning().ifPresent(warning -> row("warning", warning));
      database = Optional.of(LedgerJson.Database.of(status));
    }
    if (client.links().isEmpty()) {
      row("connected to", "no other chain yet");
    }
    List<LedgerJson.Link> links = new ArrayList<>();
    for (Map.Entry<RsmId, LinkState> link : new TreeMap<>(client.links()).entrySet()) {
      links.add(show(client, link.getKey(), link.getValue()));
    }
    return new LedgerJson.Chain(
        database,
        client.rsm(),
        client.ledger().name(),
        table.size(),
        table.epoch().number(),
        links);
  }

  private LedgerJson.Link show(LedgerDesk client, RsmId other, LinkState link) throws IOException {
    long sent = link.sent().count();
    long received = link.accepted().count();
    row("with chain " + other, Plural.of(sent, "message") + " sent, " + received + " received");
    Optional<Long> digestsFrom = client.digestsFrom(other);
    digestsFrom.ifPresent(block -> row("ledger", "holds only digests since block " + block));
    LedgerDesk otherClient = clients.get(other); // Detecting lost blocks needs both ledgers.
    Optional<LedgerJson.Problem> rollback =
        otherClient == null
            ? Optional.empty()
            : StreamHistory.rollback(client, otherClient).map(this::show);
    Optional<LedgerJson.SharedKeys> sharing =
        client.ledger() instanceof EtcdLedger etcd
            ? Optional.of(show(new Sharing(etcd, client, other), rollback.isPresent()))
            : Optional.empty();
    return new LedgerJson.Link(other, sent, received, digestsFrom, rollback, sharing);
  }

  private LedgerJson.Problem show(SharingStatus.Trouble trouble) {
    isHealthy = false;
    row("PROBLEM", trouble.what());
    row("", "-> " + trouble.remedy());
    return new LedgerJson.Problem(trouble.what(), trouble.remedy());
  }

  private LedgerJson.SharedKeys show(Sharing sharing, boolean isRolledBack) throws IOException {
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
              ? "no complete snapshot yet"
              : "up to revision " + status.sentRevision());
    }
    if (rules.isReceiving() && status.point().term() == rules.term()) {
      row("received", text(status.point()));
    }
    Optional<LedgerJson.Lag> lag =
        rules.isPrimary() && !isRolledBack ? showLag(sharing, status) : Optional.empty();
    status.findings().forEach((key, detail) -> row("finding", key + ": " + detail));
    if (status.findingsCount() > FINDINGS_SHOWN) {
      row("", "and " + (status.findingsCount() - FINDINGS_SHOWN) + " more");
    }
    Optional<SharingStatus.Trouble> trouble = status.trouble();
    if (isDismissing) {
      status.dismiss(sharing);
      trouble = SharingStatus.of(sharing, 1).trouble();
    }
    Optional<RevisionBump> bump = RevisionBump.pending(sharing);
    if (bump.isPresent() && !trouble.equals(bump.map(RevisionBump::trouble))) {
      row("warning", bump.get().trouble().what());
      row("", "-> " + bump.get().trouble().remedy());
    }
    return LedgerJson.SharedKeys.of(
        status, lag, bump.map(RevisionBump::amount), trouble.map(this::show));
  }

  private Optional<LedgerJson.Lag> showLag(Sharing primary, SharingStatus primaryStatus)
      throws IOException {
    LedgerDesk client = clients.get(primary.other());
    if (client == null) {
      row("lag", "unknown; give the other cluster's address too");
      return Optional.empty();
    }
    SharingStatus copy =
        SharingStatus.of(new Sharing(LedgerOptions.etcd(client), client, primary.desk().rsm()), 1);
    boolean isPromoted = copy.rules().isPrimary() && primaryStatus.sentRevision() > 0;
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
        isPromoted ? "never copied" : "lost on failover",
        bound + lag.changes() + " changes, after revision " + copy.point().revision());
    return Optional.of(
        new LedgerJson.Lag(
            lag.revisions(), lag.changes(), lag.isExact(), copy.point().revision(), isPromoted));
  }

  static String text(RecoveryPoint point) {
    return (point.revision() == 0
            ? "no complete snapshot"
            : "revision " + point.revision() + (point.isWhole() ? "" : " and a part of later ones"))
        + (point.asOfMillis() == 0
            ? ""
            : ", all writes before " + Instant.ofEpochMilli(point.asOfMillis()));
  }

  private void row(String name, String value) {
    feedback.println(String.format(Locale.ROOT, "  %-16s %s", name, Printable.of(value)));
  }
}
