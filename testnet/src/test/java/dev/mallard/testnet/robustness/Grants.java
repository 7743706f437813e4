package dev.mallard.testnet.robustness;

import com.google.protobuf.Empty;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdMethod;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.etcd.LeaseRevokeRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * Grants and revokes leases, and remembers each grant. etcd keeps no history of leases and an id
 * can be granted again, so a leased value starts with its grant's serial number. Thread-safe.
 */
final class Grants {

  /** The TTL of leases that are left to expire. All other TTLs must outlast a test. */
  static final long SHORT_SECONDS = 3;

  private static final EtcdMethod<LeaseRevokeRequest, Empty> REVOKE =
      new EtcdMethod<>("Lease/LeaseRevoke", Empty.parser());

  private final AtomicInteger serials = new AtomicInteger();
  private final Map<Integer, Grant> bySerial = new ConcurrentHashMap<>();
  private final Set<Grant> revoked = ConcurrentHashMap.newKeySet();

  record Grant(int serial, long id, long seconds) {

    /** Adds a write of a key with this lease to a transaction. */
    Transaction put(Transaction writes, Key key, Bytes value) {
      return writes.put(key, Bytes.concatenate(Bytes.ofUnsignedInt(serial), value), id);
    }

    boolean isShort() {
      return seconds == SHORT_SECONDS;
    }
  }

  /** Grants a lease. It may be repeated after a failure, with the same TTL. */
  Grant grant(EtcdClient etcd, long id, long seconds) throws IOException {
    try {
      etcd.grant(id, seconds);
    } catch (EtcdException e) {
      if (!e.says("lease already exists") || etcd.leaseSeconds(id) != seconds) {
        throw e;
      }
    }
    Grant grant = new Grant(serials.incrementAndGet(), id, seconds);
    bySerial.put(grant.serial(), grant);
    return grant;
  }

  void revoke(EtcdClient etcd, Grant grant) throws IOException {
    revoked.add(grant);
    try {
      etcd.call(REVOKE, LeaseRevokeRequest.newBuilder().setId(grant.id()).build());
    } catch (EtcdException e) {
      if (!e.says("lease not found")) {
        throw e;
      }
    }
  }

  /** Returns the grant under which a leased key was written. */
  Grant of(KeyValue leased) {
    return bySerial.get(leased.value().getInt(0));
  }

  boolean mayHaveEnded(Grant grant) {
    return grant.isShort() || revoked.contains(grant);
  }
}
