package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.status.Status;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Tests the default log with hostile text from a peer in a message, a field and an exception. */
final class LogEncoderTest {
  private static final String FORGED = "2026-01-01T00:00:00.000Z INFO  NodeCommand [main] Stopped";
  private static final String HOSTILE = "\"\\\033[2J\u009b\u202e\r\n" + FORGED;

  private static String log(Map<String, String> variables) {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    variables.forEach(context::putProperty);
    LogConfigurator.applyDefaults(context);
    assertTrue(
        context.getStatusManager().getCopyOfStatusList().stream()
            .allMatch(status -> status.getLevel() == Status.INFO),
        "Logback would print its warnings to standard output");
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    ((OutputStreamAppender<?>) context.getLogger("ROOT").getAppender("STDERR"))
        .setOutputStream(written);
    Logger log = context.getLogger("dev.mallard.picsou.internal.net.Peers");
    log.atInfo().addKeyValue("peer", HOSTILE).log("it says {}", HOSTILE);
    log.error("it failed", new IOException(HOSTILE));
    return written.toString(StandardCharsets.UTF_8);
  }

  @Test
  void inPlainTextAPeerCannotInjectControlCharactersOrLines() {
    String log = log(Map.of());
    List<String> events = log.lines().filter(line -> !line.startsWith("\t")).toList();
    assertEquals(2, events.size(), log);
    assertTrue(
        events.getFirst().matches("\\S+Z INFO  Peers \\[.+] it says .*Stopped peer=.*"), log);
    assertTrue(log.contains("\tjava.io.IOException: ") && log.contains("at dev.mallard."), log);
    assertTrue(log.chars().allMatch(c -> c == '\n' || c == '\t' || (c >= ' ' && c <= '~')), log);
  }

  @Test
  void inJsonEachEventIsOneLineThatKeepsItsText() {
    String log = log(Map.of("MALLARD_LOG_FORMAT", "json"));
    List<JsonObject> events = log.lines().map(JsonObject::new).toList();
    assertEquals(2, events.size(), log);
    JsonObject event = events.getFirst();
    assertEquals(
        Set.of(
            "timestamp",
            "level",
            "threadName",
            "loggerName",
            "kvpList",
            "formattedMessage",
            "throwable"),
        event.fieldNames());
    assertEquals("it says " + HOSTILE, event.getString("formattedMessage"));
    assertEquals(HOSTILE, event.getJsonArray("kvpList").getJsonObject(0).getString("peer"));
    assertEquals(HOSTILE, events.getLast().getJsonObject("throwable").getString("message"));
    assertTrue(log.chars().allMatch(c -> c == '\n' || (c >= ' ' && c <= '~')), log);
  }
}
