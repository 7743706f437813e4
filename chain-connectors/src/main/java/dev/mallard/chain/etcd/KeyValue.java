package dev.mallard.chain.etcd;

import dev.mallard.chain.proto.ProtoMessage;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * A key as etcd has it.
 *
 * @param revision of its last change: etcd's {@code mod_revision}
 * @param version how often it was written since it was made; 0 if it was deleted
 * @param lease with which it ends; 0 for none
 * @param createRevision in which it was made; 0 if it was deleted, or if that is not known
 */
public record KeyValue(
    Key key, Bytes value, long revision, long version, long lease, long createRevision) {
  /** Without the revision in which it was made. */
  public KeyValue(Key key, Bytes value, long revision, long version, long lease) {
    this(key, value, revision, version, lease, 0);
  }

  static KeyValue read(ProtoMessage pair) {
    return new KeyValue(
        Key.of(pair.bytes(1)),
        pair.bytes(5),
        pair.number(3),
        pair.number(4),
        pair.number(6),
        pair.number(2));
  }

  /** Whether a watch tells of its end. */
  public boolean isDeleted() {
    return version == 0;
  }

  /** Its value, where that is text. */
  public String text() {
    return new String(value.toArrayUnsafe(), StandardCharsets.UTF_8);
  }
}
