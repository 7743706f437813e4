package dev.mallard.client;

import dev.mallard.api.json.EndpointJson;
import dev.mallard.api.json.Json;
import dev.mallard.api.json.OverdueJson;
import dev.mallard.api.json.PeersJson;
import dev.mallard.api.json.StatusJson;
import dev.mallard.api.json.StreamJson;
import dev.mallard.chain.Printable;
import dev.mallard.status.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Describes a running node in plain sentences: first its problems and their remedies, then the
 * state of its chain, streams and peers.
 */
public final class Diagnosis {
  private static final List<String> NOTICE_CHECKS = List.of("governance ", "price ", "fees ");

  private final List<String> lines = new ArrayList<>();

  /** A fault that does not affect readiness, in the form of a health check. */
  public record Warning(String component, String detail, String remedy) {}

  private Diagnosis() {}

  /**
   * Returns warnings for the overdue streams, faulty RPC endpoints, and notices about governance,
   * prices and fees in a response of {@code /v1/status}.
   */
  public static List<Warning> warnings(JsonNode status) {
    return Json.read(status, StatusJson.class).map(Diagnosis::warnings).orElse(List.of());
  }

  private static List<Warning> warnings(StatusJson status) {
    List<Warning> warnings = new ArrayList<>();
    for (OverdueJson late : status.overdue()) {
      String text =
          "a message has waited for " + time(late.waitedSeconds()) + because(late.summary());
      warnings.add(
          new Warning(
              "overdue " + late.stream(),
              Printable.of(text + because(late.detail())),
              late.remedy()));
    }
    for (EndpointJson rpc : status.chain().endpoints()) {
      if (rpc.isFaulty()) {
        warnings.add(
            new Warning(
                "rpc " + rpc.url(),
                Printable.of(rpc.state().orElseThrow() + because(rpc.detail().orElse(""))),
                "if this lasts, repair that endpoint or replace it in chain.rpc-urls"));
      }
    }
    for (NodeStatus.Health row : status.health()) {
      if (isShownAsWarning(row)) {
        warnings.add(new Warning(row.component(), Printable.of(row.detail()), row.remedy()));
      }
    }
    return warnings;
  }

  /** Returns whether the health check is a notice about governance, prices or fees. */
  static boolean isShownAsWarning(NodeStatus.Health row) {
    return row.isNotice() && NOTICE_CHECKS.stream().anyMatch(row.component()::startsWith);
  }

  /**
   * Returns the lines of a node's diagnosis.
   *
   * @param status the response of {@code /v1/status}
   * @param peers the response of {@code /v1/peers}
   */
  public static List<String> of(JsonNode status, JsonNode peers) {
    Diagnosis diagnosis = new Diagnosis();
    Json.read(status, StatusJson.class)
        .ifPresentOrElse(
            diagnosis::tellStatus, () -> diagnosis.tell("The response is no node's status."));
    Json.read(peers, PeersJson.class).ifPresent(diagnosis::tellPeers);
    return diagnosis.lines;
  }

  private void tell(Object... parts) {
    lines.add(Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining()));
  }

  private void tellStatus(StatusJson status) {
    StatusJson.Node node = status.node();
    String place =
        node.stake().isEmpty() || node.stake().equals("0")
            ? "It does not validate now: `mallard validator status` says whether it may be stopped."
            : String.format(
                Locale.ROOT,
                "It validates chain %d in epoch %d, with %s of %s stake.",
                node.rsm(),
                node.epoch(),
                node.stake(),
                node.totalStake());
    tell("Node ", node.id(), " has run for ", time(status.uptimeSeconds()), ". ", place);
    int number = 0;
    for (NodeStatus.Health row : status.health()) {
      if (!row.ok()) {
        number++;
        tell("");
        tell(number, ". ", row.component(), ": ", row.detail());
        tell("   What to do: ", row.remedy());
      }
    }
    List<Warning> warnings = warnings(status);
    for (Warning warning : warnings) {
      tell("");
      tell("Warning: ", warning.component(), ": ", warning.detail());
      if (!warning.remedy().isEmpty()) {
        tell("   What to do: ", warning.remedy());
      }
    }
    tell(number == 0 && warnings.isEmpty() ? "All is well." : "");
    StatusJson.Chain chain = status.chain();
    if (chain.latest().isPresent()) {
      StatusJson.Head latest = chain.latest().get();
      tell(
          String.format(
              Locale.ROOT,
              "Chain %d is at block %d, %s old; final is %d.",
              chain.id(),
              latest.number(),
              time(latest.ageSeconds()),
              chain.finalized().map(StatusJson.Head::number).orElse(0L)));
    }
    chain.endpoints().forEach(this::tellEndpoint);
    boolean isChainRead =
        status.health().stream().allMatch(row -> row.ok() || !row.component().equals("chain"));
    status.streams().forEach(stream -> tellStream(stream, status.overdueIn(stream), isChainRead));
  }

  private void tellEndpoint(EndpointJson rpc) {
    String use = rpc.active() ? ", and is in use." : ".";
    rpc.state().ifPresent(state -> tell("RPC ", rpc.url(), " is in state ", state, use));
  }

  private void tellStream(StreamJson stream, Optional<OverdueJson> overdue, boolean isChainRead) {
    boolean isLeaving = stream.side().equals("source");
    String way = isLeaving ? "To chain " + stream.destination() : "From chain " + stream.source();
    long oldest = overdue.map(OverdueJson::waitedSeconds).or(stream::oldestSeconds).orElse(0L);
    String cause = overdue.map(OverdueJson::summary).orElse(stream.waitsOn());
    String idle = isChainRead ? "nothing waits" : "messages may wait that this node has not seen";
    String waits =
        oldest == 0 ? idle : "the oldest message has waited for " + time(oldest) + because(cause);
    String quiet =
        stream
            .quietSeconds()
            .map(s -> "; the last one was executed " + time(s) + " ago")
            .orElse("");
    String halted = stream.halted();
    tell(way, halted.isEmpty() ? " " + waits + quiet + "." : " all stands: " + halted);
  }

  private void tellPeers(PeersJson peers) {
    List<PeersJson.Peer> away = peers.peers().stream().filter(peer -> !peer.connected()).toList();
    for (PeersJson.Peer peer : away) {
      tell(
          "Peer ",
          peer.id(),
          " (",
          peer.endpoint(),
          ") is unreachable",
          because(peer.lastError()),
          ".");
    }
    if (away.isEmpty()) {
      tell("All ", peers.peers().size(), " peers are connected.");
    }
    for (PeersJson.Side side : peers.sides()) {
      if (!side.isEnough().orElse(true)) {
        tell(
            "Too few validators of chain ",
            side.rsm(),
            " are connected to sign what leaves it: messages from there wait until they are back.");
      }
    }
  }

  private static String because(String reason) {
    return reason.isEmpty() ? "" : ": " + reason;
  }

  private static String time(long seconds) {
    Duration time = Duration.ofSeconds(seconds);
    if (time.toDays() > 0) {
      return time.toDays() + " d " + time.toHoursPart() + " h";
    }
    if (time.toHours() > 0) {
      return time.toHours() + " h " + time.toMinutesPart() + " min";
    }
    return time.toMinutes() > 0 ? time.toMinutes() + " min" : seconds + " s";
  }
}
