package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.StoredKey;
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

  /** Copies the value, so that it keeps no more in memory than itself. */
  static KeyValue read(StoredKey pair) {
    return new KeyValue(
        Key.read(pair.getKey()),
        Bytes.wrap(pair.getValue().toByteArray()),
        pair.getModRevision(),
        pair.getVersion(),
        pair.getLease(),
        pair.getCreateRevision());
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
