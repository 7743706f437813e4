package dev.mallard.chain.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.mallard.chain.generated.etcd.Compare;
import dev.mallard.chain.generated.etcd.DeleteRangeRequest;
import dev.mallard.chain.generated.etcd.PutRequest;
import dev.mallard.chain.generated.etcd.RequestOp;
import dev.mallard.chain.generated.etcd.TxnRequest;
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

  private final List<Compare> conditions = new ArrayList<>();
  private final List<RequestOp> operations = new ArrayList<>();

  /** Only if a key was last changed in this revision; 0 if it must not exist. */
  public Transaction ifUnchanged(Key key, long revision) {
    conditions.add(
        Compare.newBuilder()
            .setTarget(Compare.Target.MOD)
            .setKey(key.toWire())
            .setModRevision(revision)
            .build());
    return this;
  }

  /** Only if a key was written so often; 0 if it must not exist. */
  Transaction ifVersion(Key key, long version) {
    conditions.add(
        Compare.newBuilder()
            .setTarget(Compare.Target.VERSION)
            .setKey(key.toWire())
            .setVersion(version)
            .build());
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
    return add(
        RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder()
                    .setKey(key.toWire())
                    .setValue(UnsafeByteOperations.unsafeWrap(value.toArrayUnsafe()))
                    .setLease(lease)));
  }

  /** Lets a key that exists end with a lease. */
  public Transaction attach(Key key, long lease) {
    return add(
        RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder().setKey(key.toWire()).setLease(lease).setIgnoreValue(true)));
  }

  /** Deletes keys. */
  public Transaction delete(KeyRange keys) {
    return add(
        RequestOp.newBuilder()
            .setRequestDeleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(keys.wireKey())
                    .setRangeEnd(keys.wireEnd())));
  }

  /** Another one within this one: its conditions are only for its own writes. */
  public Transaction nest(Transaction inner) {
    return add(RequestOp.newBuilder().setRequestTxn(inner.toRequest()));
  }

  private Transaction add(RequestOp.Builder operation) {
    operations.add(operation.build());
    return this;
  }

  TxnRequest toRequest() {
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
    return TxnRequest.newBuilder().addAllCompare(conditions).addAllSuccess(operations).build();
  }
}
