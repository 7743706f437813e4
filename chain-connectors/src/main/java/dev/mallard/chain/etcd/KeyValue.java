package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.StoredKey;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * An etcd key with its value and metadata.
 *
 * @param revision the revision of the key's last change: etcd's {@code mod_revision}
 * @param version the number of writes since the key was created; 0 if it was deleted
 * @param lease the id of the attached lease; 0 for none
 * @param createRevision the revision in which the key was created; 0 if it was deleted or the
 *     revision is unknown
 */
public record KeyValue(
    Key key, Bytes value, long revision, long version, long lease, long createRevision) {
  /** Creates a key-value pair whose creation revision is unknown. */
  public KeyValue(Key key, Bytes value, long revision, long version, long lease) {
    this(key, value, revision, version, lease, 0);
  }

  /**
   * Converts a key-value pair from its protobuf form. The value is copied, so that it does not
   * retain the whole response in memory.
   */
  static KeyValue read(StoredKey pair) {
    return new KeyValue(
        Key.read(pair.getKey()),
        Bytes.wrap(pair.getValue().toByteArray()),
        pair.getModRevision(),
        pair.getVersion(),
        pair.getLease(),
        pair.getCreateRevision());
  }

  /** Returns whether this is a watch event for the key's deletion. */
  public boolean isDeleted() {
    return version == 0;
  }

  /** Returns the value decoded as UTF-8. */
  public String text() {
    return new String(value.toArrayUnsafe(), StandardCharsets.UTF_8);
  }
}
