package dev.mallard.watcher.webhook;

import dev.mallard.config.ApiToken;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes requests for PagerDuty's Events API v2. */
public final class PagerDutyBody {
  public static final int ROUTING_KEY_CHARS = 32;

  /**
   * The limit of an event's summary. PagerDuty states it in characters, and counting UTF-8 bytes
   * stays within it however PagerDuty counts those.
   */
  private static final int SUMMARY_BYTES_MAX = 1_024;

  private PagerDutyBody() {}

  /** Returns a trigger or a resolve event. It holds the routing key, so it must not be logged. */
  public static byte[] of(Page page, ApiToken routingKey) {
    ObjectNode event =
        JsonNodeFactory.instance
            .objectNode()
            .put("routing_key", routingKey.text())
            .put("event_action", page.isFiring() ? "trigger" : "resolve")
            .put("dedup_key", dedupKey(page));
    if (page.isFiring()) {
      event
          .putObject("payload")
          .put("summary", summary(page))
          .put("source", page.watcher())
          .put("severity", Page.level(page.finding().severity()))
          .put("timestamp", page.time().truncatedTo(ChronoUnit.MILLIS).toString())
          .put("class", page.finding().code())
          .putObject("custom_details")
          .put("chain", page.chain())
          .put("detail", page.finding().detail())
          .put("remedy", page.finding().remedy());
    }
    return event.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** The identity is hashed, because a key may have at most 255 characters. */
  private static String dedupKey(Page page) {
    String identity =
        String.join("\n", page.watcher(), page.chain(), page.subject(), page.revision());
    return "mallard-"
        + page.finding().code()
        + "-"
        + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8));
  }

  private static String summary(Page page) {
    CharBuffer text =
        CharBuffer.wrap(
            "Mallard " + page.finding().code() + ": " + ChatText.escape(page.finding().detail()));
    // The encoder stops before the first character that does not fit.
    StandardCharsets.UTF_8.newEncoder().encode(text, ByteBuffer.allocate(SUMMARY_BYTES_MAX), true);
    return text.flip().toString();
  }
}
