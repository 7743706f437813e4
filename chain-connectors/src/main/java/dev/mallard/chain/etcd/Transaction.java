package dev.mallard.chain.etcd;

import dev.mallard.chain.proto.ProtoWriter;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes that etcd makes in one revision, in this order, if all conditions hold. No two may touch
 * the same key. By default etcd takes 128 operations, counted along the way into nested
 * transactions; so nested, some ten thousand fit.
 */
public final class Transaction {

  private static final int NESTED_MAX = 32;
  private static final int MOD_REVISION = 2;

  private final List<ProtoWriter> conditions = new ArrayList<>();
  private final List<ProtoWriter> operations = new ArrayList<>();

  /** Only if a key was last changed in this revision; 0 if it must not exist. */
  public Transaction ifUnchanged(Key key, long revision) {
    conditions.add(
        new ProtoWriter().number(2, MOD_REVISION).bytes(3, key.toBytes()).number(6, revision));
    return this;
  }

  /** Only if a key was written so often; 0 if it must not exist. */
  Transaction ifVersion(Key key, long version) {
    conditions.add(new ProtoWriter().bytes(3, key.toBytes()).number(4, version));
    return this;
  }

  /** Writes a key. */
  public Transaction put(Key key, Bytes value) {
    return put(key, value, 0);
  }

  /** Writes text. */
  public Transaction put(Key key, String text) {
    return put(key, Key.of(text).toBytes());
  }

  /** Writes a key that ends with a lease. */
  public Transaction put(Key key, Bytes value, long lease) {
    return add(2, new ProtoWriter().bytes(1, key.toBytes()).bytes(2, value).number(3, lease));
  }

  /** Lets a key that exists end with a lease. */
  public Transaction attach(Key key, long lease) {
    return add(2, new ProtoWriter().bytes(1, key.toBytes()).number(3, lease).flag(5, true));
  }

  /** Deletes keys. */
  public Transaction delete(KeyRange keys) {
    return add(3, keys.toRequest());
  }

  /** Another one within this one: its conditions are only for its own writes. */
  public Transaction nest(Transaction inner) {
    return add(4, inner.toRequest());
  }

  private Transaction add(int kind, ProtoWriter request) {
    operations.add(new ProtoWriter().message(kind, request));
    return this;
  }

  ProtoWriter toRequest() {
    if (operations.size() > NESTED_MAX) {
      Transaction outer = new Transaction();
      outer.conditions.addAll(conditions);
      for (int from = 0; from < operations.size(); from += NESTED_MAX) {
        Transaction inner = new Transaction();
        inner.operations.addAll(
            operations.subList(from, Math.min(from + NESTED_MAX, operations.size())));
        outer.nest(inner);
      }
      return outer.toRequest();
    }
    ProtoWriter request = new ProtoWriter();
    conditions.forEach(condition -> request.message(1, condition));
    operations.forEach(operation -> request.message(2, operation));
    return request;
  }
}
