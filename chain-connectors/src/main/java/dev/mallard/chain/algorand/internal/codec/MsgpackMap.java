package dev.mallard.chain.algorand.internal.codec;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * An immutable msgpack map in Algorand's canonical form: keys are sorted, and a field that is set
 * to zero, false or an empty value is omitted.
 */
public final class MsgpackMap {
  public static final MsgpackMap EMPTY = new MsgpackMap(new TreeMap<>());

  private final SortedMap<String, MsgpackValue> fields;

  MsgpackMap(SortedMap<String, MsgpackValue> fields) {
    this.fields = fields;
  }

  /** Returns a field, or nil if it is absent. */
  public MsgpackValue get(String key) {
    return fields.getOrDefault(key, MsgpackValue.nil());
  }

  public MsgpackMap with(String key, long uint64) {
    return uint64 == 0 ? without(key) : put(key, Msgpack.uint64(uint64));
  }

  public MsgpackMap with(String key, boolean value) {
    return value ? put(key, Msgpack.bool(true)) : without(key);
  }

  public MsgpackMap with(String key, String text) {
    return text.isEmpty() ? without(key) : put(key, Msgpack.text(text));
  }

  public MsgpackMap with(String key, MsgpackMap map) {
    return map.fields.isEmpty() ? without(key) : put(key, map.toValue());
  }

  /** Sets a field of variable length, which is omitted only if it has no bytes. */
  public MsgpackMap withBytes(String key, Bytes bytes) {
    return bytes.isEmpty() ? without(key) : put(key, Msgpack.binary(bytes));
  }

  /** Sets a field of fixed length, such as an address, which is omitted if all bytes are zero. */
  public MsgpackMap withFixedBytes(String key, Bytes bytes) {
    return bytes.isZero() ? without(key) : withBytes(key, bytes);
  }

  /** Sets an array. Its elements are kept even if they are empty. */
  public <T> MsgpackMap withList(String key, List<T> elements, Function<T, MsgpackValue> encode) {
    return elements.isEmpty()
        ? without(key)
        : put(key, Msgpack.array(elements.stream().map(encode).toList()));
  }

  public MsgpackMap without(String key) {
    SortedMap<String, MsgpackValue> copy = new TreeMap<>(fields);
    copy.remove(key);
    return new MsgpackMap(copy);
  }

  public MsgpackValue toValue() {
    return Msgpack.encode(out -> {
      out.packMapHeader(fields.size());
      for (Map.Entry<String, MsgpackValue> field : fields.entrySet()) {
        out.packString(field.getKey()).writePayload(field.getValue().encoded().toArrayUnsafe());
      }
    });
  }

  public Bytes encoded() {
    return toValue().encoded();
  }

  private MsgpackMap put(String key, MsgpackValue value) {
    SortedMap<String, MsgpackValue> copy = new TreeMap<>(fields);
    copy.put(key, value);
    return new MsgpackMap(copy);
  }
}
