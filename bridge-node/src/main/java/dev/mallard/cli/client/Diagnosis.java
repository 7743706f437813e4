package dev.mallard.cli.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.chain.Printable;
import dev.mallard.node.api.json.EndpointJson;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.OverdueJson;
import dev.mallard.node.api.json.PeersJson;
import dev.mallard.node.api.json.StatusJson;
import dev.mallard.node.api.json.StreamJson;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.text.Percent;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Describes a running node in plain sentences: first its problems and their remedies, then the
 * state of its chain, streams and peers.
 */
public final class Diagnosis {

  private final List<String> lines = new ArrayList<>();

  private Diagnosis() {}

  /**
   * Extracts warnings from a response of {@code /v1/status}: streams whose messages have waited too
   * long, faulty RPC endpoints, and informational health checks about governance, prices and fees.
   * Returns an empty list if the response is malformed. The texts may have control characters.
   */
  public static List<Health> warnings(JsonNode status) {
    return Json.read(status, StatusJson.class).map(Diagnosis::warnings).orElse(List.of());
  }

  private static List<Health> warnings(StatusJson status) {
    List<Health> warnings = new ArrayList<>();
    for (OverdueJson late : status.overdue()) {
      String text =
          "a message has waited for "
              + formatDuration(late.waitedSeconds())
              + reasonSuffix(late.summary());
      HealthId check = HealthCode.OVERDUE.named("overdue " + late.stream());
      warnings.add(check.notice(text + reasonSuffix(late.detail()), late.remedy()));
    }
    for (EndpointJson rpc : status.chain().endpoints()) {
      if (rpc.isFaulty()) {
        String detail = rpc.state().orElseThrow() + reasonSuffix(rpc.detail().orElse(""));
        String remedy = "if this lasts, repair that endpoint or replace it in chain.rpc-urls";
        warnings.add(HealthCode.RPC.named("rpc " + rpc.url()).notice(detail, remedy));
      }
    }
    status.health().stream().filter(Diagnosis::isShownAsWarning).forEach(warnings::add);
    return warnings;
  }

  /**
   * Returns whether a health check is shown as a warning. The checks of overdue messages and RPC
   * endpoints are not, because more detailed warnings are built for those.
   */
  static boolean isShownAsWarning(Health check) {
    return check.isNotice() && !check.is(HealthCode.OVERDUE, HealthCode.RPC);
  }

  /**
   * Returns lines of text that describe a node's problems, their remedies, and the state of its
   * chain, streams and peers.
   *
   * @param status the response of {@code /v1/status}
   * @param peers the response of {@code /v1/peers}
   */
  public static List<String> of(JsonNode status, JsonNode peers) {
    Diagnosis diagnosis = new Diagnosis();
    Json.read(status, StatusJson.class)
        .ifPresentOrElse(
            diagnosis::describeStatus,
            () -> diagnosis.addLine("The response is not a node status."));
    Json.read(peers, PeersJson.class).ifPresent(diagnosis::describePeers);
    return diagnosis.lines;
  }

  private void addLine(Object... parts) {
    String line = Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining());
    lines.add(Printable.of(line));
  }

  private static String share(StatusJson.Node node) {
    boolean isNumeric =
        Stream.of(node.stake(), node.totalStake()).allMatch(text -> text.matches("[0-9]{1,80}"));
    return isNumeric
        ? Percent.of(new BigInteger(node.stake()), new BigInteger(node.totalStake()))
        : "an unknown share";
  }

  private void describeStatus(StatusJson status) {
    StatusJson.Node node = status.node();
    String role =
        node.stake().isEmpty() || node.stake().equals("0")
            ? "It is not a validator now: `mallard validator status` says whether it may be"
                + " stopped."
            : String.format(
                Locale.ROOT,
                "It validates %s in epoch %d, with %s of the stake.",
                chainLabel(node.rsm()),
                node.epoch(),
                share(node));
    addLine(
        "Node ", node.id(), " has run for ", formatDuration(status.uptimeSeconds()), ". ", role);
    int number = 0;
    for (Health check : status.health()) {
      if (!check.ok()) {
        number++;
        addLine("");
        addLine(number, ". ", check.title(), ": ", check.detail());
        addLine("   What to do: ", check.remedy());
      }
    }
    List<Health> warnings = warnings(status);
    for (Health warning : warnings) {
      addLine("");
      addLine("Warning: ", warning.title(), ": ", warning.detail());
      if (!warning.remedy().isEmpty()) {
        addLine("   What to do: ", warning.remedy());
      }
    }
    addLine(number == 0 && warnings.isEmpty() ? "All checks passed." : "");
    StatusJson.Chain chain = status.chain();
    if (chain.latest().isPresent()) {
      StatusJson.Head latest = chain.latest().get();
      addLine(
          String.format(
              Locale.ROOT,
              "%s is at block %d, %s old; the finalized block is %d.",
              chainTitle(chain.id()),
              latest.number(),
              formatDuration(latest.ageSeconds()),
              chain.finalized().map(StatusJson.Head::number).orElse(0L)));
    }
    chain.endpoints().forEach(this::describeEndpoint);
    boolean isChainRead =
        status.health().stream()
            .filter(check -> !check.ok())
            .noneMatch(check ->
                check.is(HealthCode.CHAIN, HealthCode.CHAIN_UNSEEN, HealthCode.CHAIN_RESTORED));
    status
        .streams()
        .forEach(stream -> describeStream(stream, status.overdueIn(stream), isChainRead));
  }

  private void describeEndpoint(EndpointJson rpc) {
    String use = rpc.active() ? ", and is in use." : ".";
    rpc.state().ifPresent(state -> addLine("RPC ", rpc.url(), " is in state ", state, use));
  }

  private void describeStream(
      StreamJson stream, Optional<OverdueJson> overdue, boolean isChainRead) {
    boolean isOutgoing = stream.side().equals("source");
    String direction =
        isOutgoing
            ? "To " + chainLabel(stream.destination())
            : "From " + chainLabel(stream.source());
    long oldest = overdue.map(OverdueJson::waitedSeconds).or(stream::oldestSeconds).orElse(0L);
    String cause = overdue.map(OverdueJson::summary).orElse(stream.waitsOn());
    // Word the incoming case cautiously: a node learns of incoming messages only from the source's
    // nodes, which may be down.
    String none = isOutgoing ? "no message is pending" : "no pending message has reached this node";
    String idle = isChainRead ? none : "messages that this node has not seen may be pending";
    String waits =
        oldest == 0
            ? idle
            : "the oldest message has waited for " + formatDuration(oldest) + reasonSuffix(cause);
    String quiet =
        stream
            .quietSeconds()
            .map(s -> "; the last one was executed " + formatDuration(s) + " ago")
            .orElse("");
    String halted = stream.halted();
    addLine(
        direction,
        halted.isEmpty() ? " " + waits + quiet + "." : " the stream is halted: " + halted);
  }

  private void describePeers(PeersJson peers) {
    List<PeersJson.Peer> unreachable =
        peers.peers().stream().filter(peer -> !peer.connected()).toList();
    for (PeersJson.Peer peer : unreachable) {
      addLine(
          "Peer ",
          peer.id(),
          " (",
          peer.endpoint(),
          ") is unreachable",
          reasonSuffix(peer.lastError()),
          ".");
    }
    if (unreachable.isEmpty()) {
      int count = peers.peers().size();
      addLine(count == 1 ? "Its only peer is" : "All " + count + " peers are", " connected.");
    }
    for (PeersJson.Side side : peers.sides()) {
      if (!side.isEnough()) {
        addLine(
            "Too few validators of ",
            chainLabel(side.rsm()),
            " are connected to certify its messages, which wait until the validators are back.");
      }
    }
  }

  private static String reasonSuffix(String reason) {
    return reason.isEmpty() ? "" : ": " + reason;
  }

  private static String formatDuration(long seconds) {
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
