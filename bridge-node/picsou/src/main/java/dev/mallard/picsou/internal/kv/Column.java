package dev.mallard.picsou.internal.kv;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A column family whose records are values of one type. A record consists of a version byte and the
 * fields that are not in the key. One constructor call declares the complete format of a stored
 * record.
 */
public final class Column<V> extends Family {
  private final int version;
  private final Function<V, byte[]> keyOf;
  private final BiConsumer<RecordWriter, V> encoder;
  private final Decoder<V> decoder;

  /** Decodes a value from its key and its record's fields. */
  public interface Decoder<V> {
    /**
     * Decodes a value. An {@code IllegalArgumentException} from this method marks the record as
     * damaged.
     */
    V decode(byte[] key, RecordReader in) throws StoreException;
  }

  public Column(
      String title,
      Size size,
      int version,
      Function<V, byte[]> keyOf,
      BiConsumer<RecordWriter, V> encoder,
      Decoder<V> decoder) {
    super(title, size);
    this.version = version;
    this.keyOf = keyOf;
    this.encoder = encoder;
    this.decoder = decoder;
  }

  /** Encodes a value. The returned buffer is valid until the writer begins its next record. */
  public ByteBuffer encode(RecordWriter out, V value) {
    encoder.accept(out.begin(version), value);
    return out.end();
  }

  /** Checks the record's version and decodes the whole record. */
  public V decode(byte[] key, RecordReader in) throws StoreException {
    return in.decodeAll(version, fields -> decoder.decode(key, fields));
  }

  /** Decodes the current row of a scan. */
  public V decode(RecordStore store, RecordStore.Row row) throws StoreException {
    byte[] key = row.key();
    return decode(key, store.reader(this, key, row.value()));
  }

  /** Adds a value to the batch, replacing any value with the same key. */
  public void put(RecordBatch batch, RecordWriter out, V value) throws StoreException {
    batch.put(this, keyOf.apply(value), encode(out, value));
  }

  /** Returns the value stored under a key, if any. */
  public Optional<V> get(RecordStore store, byte[] key) throws StoreException {
    Optional<byte[]> record = store.get(this, key);
    return record.isEmpty()
        ? Optional.empty()
        : Optional.of(decode(key, store.reader(this, key, record.get())));
  }

  /**
   * Returns the values with keys from {@code from}, inclusive, to {@code to}, exclusive, in key
   * order.
   */
  public List<V> list(RecordStore store, byte[] from, byte[] to) throws StoreException {
    List<V> values = new ArrayList<>();
    store.scan(this, from, to, row -> values.add(decode(store, row)));
    return values;
  }
}
