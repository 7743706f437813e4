package dev.mallard.store.kv;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A family whose records are values of one type: a version byte, then the fields that the key does
 * not hold. Its constructor call is the whole declaration of a stored record.
 */
public final class Column<V> extends Family {
  private final int version;
  private final Function<V, byte[]> keyOf;
  private final BiConsumer<RecordWriter, V> encoder;
  private final Decoder<V> decoder;

  /** Makes a value of its key and its fields. */
  public interface Decoder<V> {
    /** An IllegalArgumentException marks the record as damaged. */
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

  /** The record, valid until the writer begins the next one. */
  public ByteBuffer encode(RecordWriter out, V value) {
    encoder.accept(out.begin(version), value);
    return out.end();
  }

  /** Checks the version and reads the whole record. */
  public V decode(byte[] key, RecordReader in) throws StoreException {
    return in.whole(version, fields -> decoder.decode(key, fields));
  }

  /** Reads the row that a scan stands on. */
  public V decode(RecordStore store, RecordStore.Row row) throws StoreException {
    byte[] key = row.key();
    return decode(key, store.reader(this, key, row.value()));
  }

  /** Puts a value in place of any with its key. */
  public void put(RecordBatch batch, RecordWriter out, V value) throws StoreException {
    batch.put(this, keyOf.apply(value), encode(out, value));
  }

  /** The value under a key. */
  public Optional<V> get(RecordStore store, byte[] key) throws StoreException {
    Optional<byte[]> record = store.get(this, key);
    return record.isEmpty()
        ? Optional.empty()
        : Optional.of(decode(key, store.reader(this, key, record.get())));
  }

  /** The values in key order, {@code from} included, {@code to} not. */
  public List<V> list(RecordStore store, byte[] from, byte[] to) throws StoreException {
    List<V> values = new ArrayList<>();
    store.scan(this, from, to, row -> values.add(decode(store, row)));
    return values;
  }
}
