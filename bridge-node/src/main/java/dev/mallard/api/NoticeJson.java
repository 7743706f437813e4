package dev.mallard.api;

import dev.mallard.setup.Governance;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Governance notices as the document's schema {@code Notice} says. */
public final class NoticeJson {
  private NoticeJson() {}

  /** In their order. */
  public static JsonArray of(List<Governance.Notice> notices) {
    JsonArray all = new JsonArray();
    for (Governance.Notice notice : notices) {
      JsonObject json = new JsonObject().put("kind", notice.kind().word());
      notice.remote().ifPresent(remote -> json.put("remote", remote.value()));
      notice
          .time()
          .ifPresent(
              time -> json.put("dueAt", time.toString()).put("dueMillis", time.toEpochMilli()));
      all.add(json.put("text", notice.text()));
    }
    return all;
  }
}
