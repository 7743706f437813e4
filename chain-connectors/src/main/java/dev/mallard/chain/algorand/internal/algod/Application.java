package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.transactions.Address;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * An application's programs and global state. Algod does not say which round they are from.
 *
 * @param version how often the application has been updated
 */
public record Application(
    Address creator,
    Bytes approvalProgram,
    Bytes clearStateProgram,
    long version,
    Map<Bytes, Long> globalUints,
    Map<Bytes, Bytes> globalBytes) {
  private static final int TYPE_BYTES = 1;

  public Application {
    globalUints = Map.copyOf(globalUints);
    globalBytes = Map.copyOf(globalBytes);
  }

  static Application of(Json json) {
    Json params = json.object("params");
    Map<Bytes, Long> uints = new HashMap<>();
    Map<Bytes, Bytes> bytes = new HashMap<>();
    for (Json entry : params.objects("global-state")) {
      Json value = entry.object("value");
      if (value.uint64("type") == TYPE_BYTES) {
        bytes.put(entry.bytes("key"), value.bytes("bytes"));
      } else {
        uints.put(entry.bytes("key"), value.uint64("uint"));
      }
    }
    return new Application(
        Address.parse(params.text("creator")),
        params.bytes("approval-program"),
        params.bytes("clear-state-program"),
        params.has("version") ? params.uint64("version") : 0,
        uints,
        bytes);
  }

  public Optional<Long> uint64(String key) {
    return Optional.ofNullable(globalUints.get(utf8(key)));
  }

  public Optional<Bytes> bytes(String key) {
    return Optional.ofNullable(globalBytes.get(utf8(key)));
  }

  private static Bytes utf8(String key) {
    return Bytes.wrap(key.getBytes(StandardCharsets.UTF_8));
  }
}
