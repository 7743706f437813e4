package dev.mallard.watcher.webhook;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes requests for Alertmanager's API v2. The labels are an alert's identity, so texts that can
 * change go into annotations.
 */
public final class AlertmanagerBody {
  /**
   * How far the end of a resolved alert is backdated. Alertmanager ignores an earlier end of a
   * firing alert unless that time has passed by its own clock.
   */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  private AlertmanagerBody() {}

  /**
   * Returns a request whose firing alerts resolve at {@code expiry}, unless they are sent again.
   */
  public static byte[] of(List<Page> pages, Instant expiry) {
    ArrayNode body = JsonNodeFactory.instance.arrayNode();
    for (Page page : pages) {
      ObjectNode alert = body.addObject();
      // Alertmanager discards labels with empty values.
      alert
          .putObject("labels")
          .put("alertname", "MallardWatch")
          .put("watcher", page.watcher())
          .put("kind", page.finding().code())
          .put("severity", Page.level(page.finding().severity()))
          .put("chain", page.chain())
          .put("subject", page.subject())
          .put("revision", page.revision());
      alert
          .putObject("annotations")
          .put("summary", ChatText.escape(page.finding().detail()))
          .put("remedy", ChatText.escape(page.finding().remedy()));
      Instant end = page.isFiring() ? expiry : page.time().minus(CLOCK_MARGIN);
      alert.put("startsAt", (page.time().isBefore(end) ? page.time() : end).toString());
      alert.put("endsAt", end.toString());
    }
    return body.toString().getBytes(StandardCharsets.UTF_8);
  }
}
