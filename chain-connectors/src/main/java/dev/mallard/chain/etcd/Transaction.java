package dev.mallard.chain.etcd;

import com.google.protobuf.ByteString;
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
 * Builds an etcd transaction: writes that are applied in order and in one revision, if all
 * conditions hold. No two writes may touch the same key. By default etcd limits a transaction to
 * 128 operations, but a nested transaction counts as one operation of its parent, and may use
 * whatever part of the limit the parent leaves. This class splits a large transaction into nested
 * ones automatically, so tens of thousands of operations fit.
 */
public final class Transaction {

  private static final int NESTED_MAX = 32;

  /** Half of etcd's operation limit, so that two levels of this width fit. */
  private static final int TWO_LEVELS_WIDTH = 64;

  private final List<Compare> conditions = new ArrayList<>();
  private final List<RequestOp> operations = new ArrayList<>();

  /**
   * Adds the condition that the key was last modified in the given revision. Revision 0 requires
   * that the key does not exist.
   */
  public Transaction ifUnchanged(Key key, long revision) {
    conditions.add(
        Compare.newBuilder()
            .setTarget(Compare.Target.MOD)
            .setKey(key.toWire())
            .setModRevision(revision)
            .build());
    return this;
  }

  /**
   * Adds the condition that the key has the given etcd version (its number of writes). Version 0
   * requires that the key does not exist.
   */
  Transaction ifVersion(Key key, long version) {
    conditions.add(
        Compare.newBuilder()
            .setTarget(Compare.Target.VERSION)
            .setKey(key.toWire())
            .setVersion(version)
            .build());
    return this;
  }

  /** Adds a write of a key without a lease. */
  public Transaction put(Key key, Bytes value) {
    return put(key, value, 0);
  }

  /** Adds a write of a UTF-8 text value. */
  public Transaction put(Key key, String text) {
    return put(key, Key.of(text).toBytes());
  }

  /** Adds a write of a key that is attached to the given lease. */
  public Transaction put(Key key, Bytes value, long lease) {
    return put(key, UnsafeByteOperations.unsafeWrap(value.toArrayUnsafe()), lease);
  }

  /** Adds a write of a key without a lease, and does not copy the value. */
  public Transaction put(Key key, ByteString value) {
    return put(key, value, 0);
  }

  private Transaction put(Key key, ByteString value, long lease) {
    return add(
        RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder().setKey(key.toWire()).setValue(value).setLease(lease)));
  }

  /** Adds a write that attaches an existing key to a lease, and keeps its value. */
  public Transaction attach(Key key, long lease) {
    return add(
        RequestOp.newBuilder()
            .setRequestPut(
                PutRequest.newBuilder().setKey(key.toWire()).setLease(lease).setIgnoreValue(true)));
  }

  /** Adds the deletion of a range of keys. */
  public Transaction delete(KeyRange keys) {
    return add(
        RequestOp.newBuilder()
            .setRequestDeleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(keys.wireKey())
                    .setRangeEnd(keys.wireEnd())));
  }

  /** Adds a nested transaction, whose conditions apply only to its own writes. */
  public Transaction nest(Transaction inner) {
    return add(RequestOp.newBuilder().setRequestTxn(inner.toRequest(NESTED_MAX)));
  }

  private Transaction add(RequestOp.Builder operation) {
    operations.add(operation.build());
    return this;
  }

  /**
   * Returns the request. etcd checks all keys for overlaps again at each level of nesting, so two
   * wide levels are preferred to three narrow ones.
   */
  TxnRequest toRequest() {
    boolean isWide =
        operations.size() > NESTED_MAX * NESTED_MAX
            && operations.size() <= TWO_LEVELS_WIDTH * TWO_LEVELS_WIDTH
            && conditions.size() <= TWO_LEVELS_WIDTH
            && operations.stream().noneMatch(RequestOp::hasRequestTxn);
    return toRequest(isWide ? TWO_LEVELS_WIDTH : NESTED_MAX);
  }

  private TxnRequest toRequest(int width) {
    if (operations.size() > width) {
      Transaction outer = new Transaction();
      outer.conditions.addAll(conditions);
      for (int from = 0; from < operations.size(); from += width) {
        List<RequestOp> inner = operations.subList(from, Math.min(from + width, operations.size()));
        outer.add(
            RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addAllSuccess(inner)));
      }
      return outer.toRequest(width);
    }
    return TxnRequest.newBuilder().addAllCompare(conditions).addAllSuccess(operations).build();
  }
}
