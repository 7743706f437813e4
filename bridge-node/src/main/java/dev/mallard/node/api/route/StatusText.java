package dev.mallard.node.api.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Printable;
import dev.mallard.node.api.json.CoverageJson;
import dev.mallard.node.api.json.EndpointJson;
import dev.mallard.node.api.json.PeersJson;
import dev.mallard.node.api.json.StatusJson;
import dev.mallard.node.api.json.StreamJson;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.text.Percent;
import dev.mallard.text.TextTable;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats a node's status as the plain text that {@code mallard status} prints. */
final class StatusText {
  private static final String NOT_READY = "NOT READY: see health below";
  private static final List<String> OUTGOING =
      List.of("STREAM", "SENT", "CERTIFIED", "QUACKED", "IN FLIGHT", "SENT BY NODE", "RESENT", "");
  private static final List<String> INCOMING =
      List.of("STREAM", "ANNOUNCED", "HELD", "EXECUTED", "FINAL", "FROM SOURCE", "SUBMITTED", "");

  private StatusText() {}

  static String of(StatusJson status, PeersJson peers) {
    return String.join(
        "\n",
        head(status),
        chain(status.chain()) + endpoints(status.chain()),
        streams(status) + IndexText.of(status.index()),
        sides(peers) + status.coverage().map(StatusText::coverage).orElse(""),
        health(status));
  }

  private static String head(StatusJson status) {
    StatusJson.Node node = status.node();
    if (node.totalStake().equals("0")) {
      return String.format(
          Locale.ROOT,
          "node of %s  %s  validator index not known yet  version %s%n%s%n",
          chainLabel(node.rsm()),
          node.key(),
          status.version(),
          NOT_READY);
    }
    return String.format(
        Locale.ROOT,
        "node %s  %s  stake %s, epoch %d  version %s  up %s%n%s%n",
        node.id(),
        node.key(),
        percent(node.stake(), node.totalStake()),
        node.epoch(),
        status.version(),
        Duration.ofSeconds(status.uptimeSeconds()).toString().substring(2).toLowerCase(Locale.ROOT),
        readiness(status)
            + (node.stake().equals("0")
                ? "\n"
                    + "This node is not an active validator: `mallard validator status` shows"
                    + " whether it can be stopped"
                : ""));
  }

  private static String percent(String stake, String total) {
    return Percent.of(new BigInteger(stake), new BigInteger(total));
  }

  private static String readiness(StatusJson status) {
    if (!status.ready()) {
      return NOT_READY;
    }
    return status.overdue().isEmpty() ? "READY" : "READY, but a message is overdue: see below";
  }

  private static String endpoints(StatusJson.Chain chain) {
    TextTable table = new TextTable(List.of("RPC", "STATE", "IN USE", ""));
    for (EndpointJson rpc : chain.endpoints()) {
      table.row(
          rpc.url(),
          rpc.state().orElse("-"),
          rpc.active() ? "yes" : "no",
          Printable.of(rpc.detail().orElse("")));
    }
    return chain.endpoints().isEmpty() ? "" : "\n" + table;
  }

  private static String chain(StatusJson.Chain chain) {
    return new TextTable(List.of("CHAIN", "LATEST", "FINALIZED", "SUSPECT READS"))
        .row(
            withName(chain.id()),
            block(chain.latest()),
            block(chain.finalized()),
            chain.suspectReads())
        .toString();
  }

  private static String withName(long chain) {
    return ChainNames.withName(Long.toString(chain), chain);
  }

  private static String block(Optional<StatusJson.Head> head) {
    return head.map(h -> h.number() + " (" + h.ageSeconds() + " s old)").orElse("none yet");
  }

  private static String streams(StatusJson status) {
    TextTable out = new TextTable(OUTGOING);
    TextTable in = new TextTable(INCOMING);
    for (StreamJson stream : status.streams()) {
      String waits =
          status
              .overdueIn(stream)
              .map(late -> "OVERDUE: " + late.summary())
              .orElse(stream.waitsOn());
      String remark = stream.halted().isEmpty() ? waits : "HALTED: " + stream.halted();
      stream
          .sourceSide()
          .ifPresent(s ->
              out.row(
                  stream.id() + " out",
                  s.built(),
                  s.certified(),
                  s.quacked(),
                  stream.inFlight(),
                  s.crossings(),
                  s.resends(),
                  remark));
      stream
          .destinationSide()
          .ifPresent(d ->
              in.row(
                  stream.id() + " in",
                  d.announced(),
                  d.held(),
                  d.executed(),
                  d.executedFinal(),
                  d.crossed(),
                  d.submitted(),
                  remark));
    }
    return out + "\n" + in + "(counts are bundles; held and quacked do not imply executed)\n";
  }

  private static String sides(PeersJson peers) {
    TextTable table = new TextTable(List.of("PEERS OF", "CONNECTED", "STAKE CONNECTED"));
    for (PeersJson.Side side : peers.sides()) {
      table.row(
          withName(side.rsm()) + (side.isLocal() ? " (local)" : ""),
          side.connected() + " of " + side.peers(),
          percent(side.connectedStake(), side.stake()));
    }
    return table.toString();
  }

  private static String coverage(CoverageJson coverage) {
    return "\ncoverage: "
        + coverage.summary()
        + (coverage.isBelowTwoThirds() ? ", which is less than two thirds" : "")
        + coverage.failure().map(error -> " (" + Printable.of(error) + ")").orElse("")
        + "\n";
  }

  private static String health(StatusJson status) {
    TextTable table = new TextTable(List.of("HEALTH", "", ""));
    for (NodeStatus.Health row : status.health()) {
      String verdict = row.isNotice() ? "NOTE" : "ok";
      table.row(row.ok() ? verdict : "FAIL", row.title(), Printable.of(row.detail()));
      if (!row.ok() || (row.isNotice() && !row.remedy().isEmpty())) {
        table.row("", "", "-> " + row.remedy());
      }
    }
    return table.toString();
  }
}
