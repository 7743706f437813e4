package dev.mallard.chain.etcd;

import java.io.IOException;
import java.util.Map;

/**
 * Signals that etcd rejected a request or ended a watch, or that its response exceeded the size
 * limit.
 */
public final class EtcdException extends IOException {
  private static final long serialVersionUID = 1L;

  private static final String COMPACTED = "required revision has been compacted";
  static final String DENIED = "permission denied";
  static final String TOO_LONG = "a value in etcd's response exceeds 6 MiB";

  private static final Map<String, String> REMEDIES =
      Map.of(
          "user name is empty",
          "add a user to the address: http://USER@host:2379/mallard/?password-file=FILE",
          "authentication failed",
          "correct the user or its password-file in the address",
          DENIED,
          "the user must be allowed to read and write all keys; on a copy, mirror start, promote,"
              + " unshare, compaction and defragmentation need role root",
          "database space exceeded",
          "compact and defragment etcd, then run `etcdctl alarm disarm`",
          "too many operations",
          "etcd's --max-txn-ops must be 128 or more",
          "request is too large",
          "etcd's --max-request-bytes must be 1572864 or more");

  EtcdException(String reason) {
    super(
        reason
            + REMEDIES.entrySet().stream()
                .filter(remedy -> reason.contains(remedy.getKey()))
                .map(remedy -> "; " + remedy.getValue())
                .findAny()
                .orElse(""));
  }

  /** Returns an exception that reports that the requested revision has been compacted. */
  public static EtcdException compacted() {
    return new EtcdException(COMPACTED);
  }

  /** Returns whether the requested revision has been compacted. */
  public boolean isCompacted() {
    return says(COMPACTED);
  }

  /** Returns whether the cluster has reached its quota. */
  public boolean isOutOfSpace() {
    return says("database space exceeded");
  }

  /**
   * Returns whether the error message contains the given text. etcd's own clients also identify
   * errors by their message.
   */
  public boolean says(String text) {
    return String.valueOf(getMessage()).contains(text);
  }
}
