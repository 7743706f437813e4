package dev.mallard.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class DiagnosisTest {
  private static final String NODE =
      """
      "node": {"id": "1/2", "rsm": 1, "stake": "%s", "totalStake": "100", "epoch": 3},
      "uptimeSeconds": 90000,
      "chain": {"id": 1, "latest": {"number": 100, "ageSeconds": 2}, "finalized": {"number": 98}}
      """;

  private static List<String> diagnosis(String status, String peers) {
    return Diagnosis.of(read(status), read(peers));
  }

  private static JsonNode read(String json) {
    return JsonMapper.shared().readTree(json);
  }

  @Test
  void healthyNodeReportsThatFirst() {
    String status =
        "{"
            + String.format(Locale.ROOT, NODE, "25")
            + """
            , "health": [{"component": "chain", "ok": true}],
            "streams": [
              {"side": "source", "destination": 2, "oldestSeconds": 0, "waitsOn": "", "halted": ""},
              {"side": "destination", "source": 2, "oldestSeconds": 75, "quietSeconds": 130,
               "waitsOn": "the turn of 1/3 to submit", "halted": ""}]}
            """;
    assertEquals(
        List.of(
            "Node 1/2 has run for 1 d 1 h. It validates chain 1 in epoch 3, with 25 % of the stake.",
            "All checks passed.",
            "Chain 1 is at block 100, 2 s old; the finalized block is 98.",
            "To chain 2 no message is pending.",
            "From chain 2 the oldest message has waited for 1 min: the turn of 1/3 to submit;"
                + " the last one was executed 2 min ago.",
            "Its only peer is connected."),
        diagnosis(status, "{\"peers\": [{\"connected\": true}]}"));
  }

  @Test
  void aNodeThatCannotReadItsChainDoesNotClaimThatNothingWaits() {
    String status =
        "{"
            + String.format(Locale.ROOT, NODE, "25")
            + """
            , "health": [{"code": "chain", "component": "chain", "ok": false, "detail": "no RPC", "remedy": "start it"}],
            "streams": [{"side": "source", "destination": 2, "oldestSeconds": 0, "halted": ""}]}
            """;
    assertEquals(
        "To chain 2 messages that this node has not seen may be pending.",
        diagnosis(status, "{\"peers\": []}").get(6));
  }

  @Test
  void aNodesTextCannotStartALine() {
    String status =
        "{"
            + String.format(Locale.ROOT, NODE, "25")
            + """
            , "health": [{"component": "chain", "ok": false, "detail": "a\\nb", "remedy": "c\\nd"}]}
            """;
    assertEquals(
        List.of("1. chain: a?b", "   What to do: c?d"),
        diagnosis(status, "{\"peers\": []}").subList(2, 4));
  }

  @Test
  void noticesAboutPricesAndFeesAreWarnings() {
    String status =
        "{"
            + String.format(Locale.ROOT, NODE, "25")
            + """
            , "health": [
              {"component": "price 1-2", "ok": true, "detail": "moved", "remedy": "ask", "isNotice": true},
              {"component": "fees 2-1", "ok": true, "detail": "a loss", "remedy": "", "isNotice": true},
              {"component": "fees 3-1", "ok": true, "detail": "no loss", "remedy": ""}]}
            """;
    assertEquals(
        List.of(
            "",
            "Warning: price 1-2: moved",
            "   What to do: ask",
            "",
            "Warning: fees 2-1: a loss",
            ""),
        diagnosis(status, "{\"peers\": []}").subList(1, 7));
  }

  @Test
  void anAnnouncedReplacementIsAWarning() {
    String status =
        "{"
            + String.format(Locale.ROOT, NODE, "25")
            + """
            , "health": [
              {"component": "governance 1", "ok": true, "detail": "announced", "remedy": "", "isNotice": true},
              {"component": "governance 2", "ok": true, "detail": "nothing is pending", "remedy": ""}]}
            """;
    assertEquals(
        List.of("", "Warning: governance 1: announced", ""),
        diagnosis(status, "{\"peers\": []}").subList(1, 4));
  }

  @Test
  void failedHealthCheckIsShownWithItsRemedy() {
    String status =
        "{"
            + String.format(Locale.ROOT, NODE, "0")
            + """
            , "health": [{"component": "store", "ok": false, "detail": "disk full", "remedy": "free space"}],
            "streams": [{"side": "source", "destination": 2, "halted": "the disk is full"}]}
            """;
    String peers =
        """
        {"peers": [{"id": "2/0", "endpoint": "there:7001", "connected": false, "lastError": "refused"}]}
        """;
    assertEquals(
        List.of(
            "Node 1/2 has run for 1 d 1 h. It is not a validator now:"
                + " `mallard validator status` says whether it may be stopped.",
            "",
            "1. store: disk full",
            "   What to do: free space",
            "",
            "Chain 1 is at block 100, 2 s old; the finalized block is 98.",
            "To chain 2 the stream is halted: the disk is full",
            "Peer 2/0 (there:7001) is unreachable: refused."),
        diagnosis(status, peers));
  }
}
