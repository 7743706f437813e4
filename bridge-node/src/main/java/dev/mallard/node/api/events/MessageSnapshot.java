package dev.mallard.node.api.events;

import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.MessageJson;
import dev.mallard.node.status.Unknown;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The node's current answer about a message. It is built once and shared by all watchers.
 *
 * @param json empty if the node does not have the message
 * @param unknown why a message that the node does not have exists or may exist
 * @param event the answer encoded as a server-sent event
 */
public record MessageSnapshot(Optional<MessageJson> json, Optional<Unknown> unknown, Bytes event) {
  private record Gap(Optional<Unknown> unknown) {}

  static MessageSnapshot of(Optional<MessageJson> json, Optional<Unknown> unknown) {
    if (json.isEmpty()) {
      return new MessageSnapshot(json, unknown, gapEvent("unknown", unknown));
    }
    String id = json.get().isFinal() ? "id: " + EventStream.FINAL + "\n" : "";
    return new MessageSnapshot(json, unknown, encode("event: message\n" + id, json.get()));
  }

  /**
   * Encodes a server-sent event that says why the node's data is incomplete or, if {@code unknown}
   * is empty, that nothing is known to be missing.
   */
  static Bytes gapEvent(String name, Optional<Unknown> unknown) {
    return encode("event: " + name + "\n", new Gap(unknown));
  }

  private static Bytes encode(String head, Object data) {
    return Bytes.wrap(
        (head + "data: " + Json.write(data) + "\n\n").getBytes(StandardCharsets.UTF_8));
  }
}
