package dev.mallard.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** A running node in sentences: what is wrong and what to do first, then how all else is. */
public final class Diagnosis {
  private final JsonNode status;
  private final JsonNode peers;
  private final List<String> lines = new ArrayList<>();

  private Diagnosis(JsonNode status, JsonNode peers) {
    this.status = status;
    this.peers = peers;
  }

  /**
   * Puts it together.
   *
   * @param status answer of {@code /v1/status}
   * @param peers answer of {@code /v1/peers}
   */
  public static List<String> of(JsonNode status, JsonNode peers) {
    Diagnosis diagnosis = new Diagnosis(status, peers);
    diagnosis.tellWho();
    diagnosis.tellTroubles();
    diagnosis.tellChain();
    diagnosis.status.path("streams").forEach(diagnosis::tellStream);
    diagnosis.tellPeers();
    return diagnosis.lines;
  }

  private void tellWho() {
    JsonNode node = status.path("node");
    String stake = node.path("stake").asString("0");
    String place =
        "0".equals(stake)
            ? "It does not validate now: `mallard validator status` says whether it may be stopped."
            : String.format(
                Locale.ROOT,
                "It validates chain %d in epoch %d, with %s of %s stake.",
                node.path("rsm").asLong(),
                node.path("epoch").asLong(),
                stake,
                node.path("totalStake").asString());
    lines.add(
        String.format(
            Locale.ROOT,
            "Node %s has run for %s. %s",
            node.path("id").asString(),
            time(status.path("uptimeSeconds").asLong()),
            place));
  }

  private void tellTroubles() {
    int number = 0;
    for (JsonNode row : status.path("health")) {
      if (!row.path("ok").asBoolean()) {
        number++;
        lines.add("");
        lines.add(
            number
                + ". "
                + row.path("component").asString()
                + ": "
                + row.path("detail").asString());
        lines.add("   What to do: " + row.path("remedy").asString());
      }
    }
    lines.add(number == 0 ? "All is well." : "");
  }

  private void tellChain() {
    JsonNode chain = status.path("chain");
    JsonNode latest = chain.path("latest");
    if (latest.has("number")) {
      lines.add(
          String.format(
              Locale.ROOT,
              "Chain %d is at block %d, %s old; final is %d.",
              chain.path("id").asLong(),
              latest.path("number").asLong(),
              time(latest.path("ageSeconds").asLong()),
              chain.path("finalized").path("number").asLong()));
    }
  }

  private void tellStream(JsonNode stream) {
    boolean isLeaving = "source".equals(stream.path("side").asString());
    String way =
        isLeaving
            ? "To chain " + stream.path("destination").asLong()
            : "From chain " + stream.path("source").asLong();
    long oldest = stream.path("oldestSeconds").asLong();
    String reason = stream.path("waitsOn").asString("");
    String waits =
        oldest == 0
            ? "nothing waits"
            : "the oldest message has waited for "
                + time(oldest)
                + (reason.isEmpty() ? "" : ": " + reason);
    String quiet =
        stream.has("quietSeconds")
            ? "; the last one was executed " + time(stream.path("quietSeconds").asLong()) + " ago"
            : "";
    String halted = stream.path("halted").asString("");
    lines.add(way + (halted.isEmpty() ? " " + waits + quiet + "." : " all stands: " + halted));
  }

  private void tellPeers() {
    int away = 0;
    for (JsonNode peer : peers.path("peers")) {
      if (!peer.path("connected").asBoolean()) {
        away++;
        String error = peer.path("lastError").asString("");
        lines.add(
            String.format(
                Locale.ROOT,
                "Peer %s (%s) is unreachable%s.",
                peer.path("id").asString(),
                peer.path("endpoint").asString(),
                error.isEmpty() ? "" : ": " + error));
      }
    }
    if (away == 0) {
      lines.add("All " + peers.path("peers").size() + " peers are connected.");
    }
    for (JsonNode side : peers.path("sides")) {
      if (!side.path("isEnough").asBoolean(true)) {
        lines.add(
            "Too few validators of chain "
                + side.path("rsm").asLong()
                + " are connected to sign what leaves it: messages from there wait until they are back.");
      }
    }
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
