package dev.mallard.chain.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import dev.mallard.chain.Fence;
import dev.mallard.chain.generated.etcd.AlarmRequest;
import dev.mallard.chain.generated.etcd.AlarmType;
import dev.mallard.chain.generated.etcd.CompactionRequest;
import dev.mallard.chain.generated.etcd.DefragmentRequest;
import dev.mallard.chain.generated.etcd.DeleteRangeRequest;
import dev.mallard.chain.generated.etcd.LeaseGrantRequest;
import dev.mallard.chain.generated.etcd.LeaseKeepAliveRequest;
import dev.mallard.chain.generated.etcd.LeaseRevokeRequest;
import dev.mallard.chain.generated.etcd.LeaseTimeToLiveRequest;
import dev.mallard.chain.generated.etcd.RangeRequest;
import dev.mallard.chain.generated.etcd.RangeResponse;
import dev.mallard.chain.generated.etcd.RequestOp;
import dev.mallard.chain.generated.etcd.ResponseHeader;
import dev.mallard.chain.generated.etcd.ResponseOp;
import dev.mallard.chain.generated.etcd.StoredKey;
import dev.mallard.chain.generated.etcd.TxnRequest;
import dev.mallard.chain.generated.etcd.TxnResponse;
import dev.mallard.chain.generated.etcd.WatchCreateRequest;
import dev.mallard.chain.generated.etcd.WatchRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A client for one member of an etcd cluster, for etcd 3.4 to 3.6. Reads are linearizable: they
 * reflect every write that any member has acknowledged. Calls block. Thread-safe.
 */
public final class EtcdClient implements AutoCloseable {
  /** The revision argument that selects the latest revision. */
  public static final long NOW = 0;

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(8);

  /**
   * The timeout of a compaction or a defragmentation. The watchdog allows such a request this much
   * time in addition to its own limit.
   */
  private static final Duration MAINTENANCE_TIMEOUT = Duration.ofMinutes(10);

  private final GrpcChannel channel;
  private final StatusReader status;

  /**
   * Creates a client without connecting.
   *
   * @param member the member's client URL, in the format of {@link EtcdAccess}
   * @throws IOException if a file that the URL names is unusable
   */
  public EtcdClient(URI member) throws IOException {
    EtcdAccess access = new EtcdAccess(member);
    this.channel = new GrpcChannel(member, access);
    this.status = new StatusReader(channel, access);
  }

  /** Returns the member's URL without credentials. */
  public String name() {
    return channel.name();
  }

  /**
   * The result of a read: keys as they were at one revision.
   *
   * @param revision the cluster's latest revision at the time of the read
   * @param count the total number of matching keys; {@code found} may hold only the lowest of them
   */
  public record Reading(long revision, NavigableMap<Key, KeyValue> found, long count) {
    /** Returns the given key's entry, if the read found it. */
    public Optional<KeyValue> get(Key key) {
      return Optional.ofNullable(found.get(key));
    }

    /**
     * Returns the revision in which the key was last modified, or 0 if the read did not find it.
     */
    public long revisionOf(Key key) {
      return get(key).map(KeyValue::revision).orElse(0L);
    }

    /** Returns whether the result holds all matching keys. */
    public boolean isAll() {
      return found.size() == count;
    }
  }

  /** Reads one key at the latest revision, or returns empty if it does not exist. */
  public Optional<KeyValue> get(Key key) throws IOException {
    return range(KeyRange.of(key), 1, NOW).get(key);
  }

  /**
   * Reads the first {@code keysMax} keys of a range, or fewer if the response would be too large.
   */
  public Reading range(KeyRange keys, int keysMax, long revision) throws IOException {
    return range(keys, keysMax, revision, false);
  }

  /**
   * Reads like {@link #range}. If a fixed revision is given and this member has reached it, the
   * member serves the read locally, without a round trip to the Raft leader.
   */
  Reading page(KeyRange keys, int keysMax, long revision) throws IOException {
    try {
      return range(keys, keysMax, revision, revision != NOW);
    } catch (EtcdException e) {
      if (!e.says("future revision")) {
        throw e;
      }
      return range(keys, keysMax, revision);
    }
  }

  private Reading range(KeyRange keys, int keysMax, long revision, boolean isLocal)
      throws IOException {
    try {
      RangeResponse response =
          call(
              EtcdMethod.RANGE,
              request(keys, revision).setLimit(keysMax).setSerializable(isLocal).build());
      return reading(response.getHeader(), List.of(response));
    } catch (EtcdException e) {
      if (!e.says(EtcdException.TOO_LONG)) {
        throw e;
      }
      if (keysMax == 1) {
        throw new IOException(
            "the first value at or after key " + keys.from().cut(200) + " exceeds 6 MiB", e);
      }
      return range(keys, (keysMax + 3) / 4, revision, isLocal);
    }
  }

  /**
   * Reads up to 128 keys in one transaction.
   *
   * @param keys the keys to read with their values, which must be small
   * @param keysOnly the keys to read without their values
   */
  public Reading read(Collection<Key> keys, Collection<Key> keysOnly, long revision)
      throws IOException {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    Stream.concat(
            keys.stream().map(key -> request(KeyRange.of(key), revision)),
            keysOnly.stream().map(key -> request(KeyRange.of(key), revision).setKeysOnly(true)))
        .forEach(range -> request.addSuccess(RequestOp.newBuilder().setRequestRange(range)));
    TxnResponse response = call(EtcdMethod.TXN, request.build());
    return reading(
        response.getHeader(),
        response.getResponsesList().stream().map(ResponseOp::getResponseRange).toList());
  }

  /** Reads a few keys with small values at the latest revision. */
  public Reading read(Key... keys) throws IOException {
    return read(List.of(keys), List.of(), NOW);
  }

  private static RangeRequest.Builder request(KeyRange keys, long revision) {
    return RangeRequest.newBuilder()
        .setKey(keys.wireKey())
        .setRangeEnd(keys.wireEnd())
        .setRevision(revision);
  }

  private static Reading reading(ResponseHeader header, List<RangeResponse> ranges) {
    NavigableMap<Key, KeyValue> found = new TreeMap<>();
    long count = 0;
    for (RangeResponse range : ranges) {
      for (StoredKey stored : range.getKvsList()) {
        KeyValue pair = KeyValue.read(stored);
        found.put(pair.key(), pair);
      }
      count += range.getCount();
    }
    return new Reading(header.getRevision(), found, count);
  }

  /**
   * Commits a transaction.
   *
   * @return the revision of its writes, or empty if a condition failed
   * @throws IOException if the request fails; the transaction may or may not have been committed
   */
  public OptionalLong commit(Transaction transaction) throws IOException {
    TxnResponse response = call(EtcdMethod.TXN, transaction.toRequest());
    return response.getSucceeded()
        ? OptionalLong.of(response.getHeader().getRevision())
        : OptionalLong.empty();
  }

  /**
   * Watches a range of keys, starting at the given revision. It does not request fragmented
   * responses, because etcd takes minutes to fragment the events of a large deletion.
   */
  public EtcdWatch watch(KeyRange keys, long revision) throws IOException {
    get(Key.EMPTY.next()); // This read replaces an expired token.
    WatchRequest request =
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(keys.wireKey())
                    .setRangeEnd(keys.wireEnd())
                    .setStartRevision(revision))
            .build();
    return new EtcdWatch(
        channel.stream(EtcdMethod.WATCH.name(), request.toByteArray(), RESPONSE_TIMEOUT));
  }

  /**
   * Deletes a key, and returns whether it existed. Unlike a transaction, this works on a full
   * cluster.
   */
  public boolean delete(Key key) throws IOException {
    return call(
                EtcdMethod.DELETE_RANGE,
                DeleteRangeRequest.newBuilder().setKey(key.toWire()).build())
            .getDeleted()
        > 0;
  }

  /** Revokes a lease that has no keys. Returns false if it has some. */
  public boolean revokeIfUnused(long lease) throws IOException {
    try {
      if (call(
                  EtcdMethod.LEASE_TIME_TO_LIVE,
                  LeaseTimeToLiveRequest.newBuilder().setId(lease).setKeys(true).build())
              .getKeysCount()
          > 0) {
        return false;
      }
      call(EtcdMethod.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setId(lease).build());
    } catch (EtcdException e) {
      if (e.says(EtcdException.TOO_LONG)) {
        return false;
      }
      if (!e.says("lease not found")) {
        throw e;
      }
    }
    return true;
  }

  /** Grants a lease and returns its id. If {@code id} is 0, etcd chooses the id. */
  public long grant(long id, long seconds) throws IOException {
    return call(
            EtcdMethod.LEASE_GRANT,
            LeaseGrantRequest.newBuilder().setTtl(seconds).setId(id).build())
        .getId();
  }

  /** Renews a lease. Returns false if the lease has expired. */
  public boolean keepAlive(long lease) throws IOException {
    return call(
                EtcdMethod.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setId(lease).build())
            .getTtl()
        > 0;
  }

  /** Returns the TTL in seconds with which a lease was granted, or 0 if it has expired. */
  public long leaseSeconds(long lease) throws IOException {
    return call(
            EtcdMethod.LEASE_TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder().setId(lease).build())
        .getGrantedTtl();
  }

  /** Returns the member's database size and quota, and the cluster's alarms. */
  public EtcdStatus status() throws IOException {
    return status.read(this);
  }

  /**
   * Compacts the cluster's history before a revision, and returns when this member has freed the
   * space. Does nothing if that history is already compacted. Recent etcd releases require role
   * {@code root}.
   */
  public void compact(long revision) throws IOException {
    try {
      call(
          EtcdMethod.COMPACT,
          CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build(),
          MAINTENANCE_TIMEOUT);
    } catch (EtcdException e) {
      if (!e.isCompacted()) {
        throw e;
      }
    }
  }

  /**
   * Makes this member commit its buffered writes to the database file. The sizes in {@link #status}
   * change only with such a commit.
   */
  public void flush() throws IOException {
    try {
      // etcd treats a negative revision as already compacted, so this request compacts nothing, and
      // only makes the member commit its buffered writes.
      compact(-1);
    } catch (EtcdException e) {
      if (!e.says(EtcdException.DENIED)) {
        throw e;
      }
      // Recent etcd releases allow compaction only for the role root. They also commit at once when
      // a lease is revoked, so grant a lease and revoke it.
      revokeIfUnused(grant(0, RESPONSE_TIMEOUT.toSeconds()));
    }
  }

  /**
   * Shrinks this member's database file to the size in use. The member serves no requests
   * meanwhile. Requires role {@code root}.
   */
  public void defragment() throws IOException {
    call(EtcdMethod.DEFRAGMENT, DefragmentRequest.getDefaultInstance(), MAINTENANCE_TIMEOUT);
  }

  /**
   * Clears this member's {@code NOSPACE} alarm, if it has raised one. Recent etcd releases require
   * role {@code root}.
   */
  public void disarmNoSpace() throws IOException {
    call(
        EtcdMethod.ALARM,
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.Action.DEACTIVATE)
            .setMemberId(status().memberId())
            .setAlarm(AlarmType.NOSPACE)
            .build());
  }

  /**
   * Calls a unary gRPC method. If etcd demands authentication, logs in and retries.
   *
   * @throws EtcdException if etcd rejects the request
   */
  public <Q extends MessageLite, A> A call(EtcdMethod<Q, A> method, Q request) throws IOException {
    return call(method, request, RESPONSE_TIMEOUT);
  }

  private <Q extends MessageLite, A> A call(EtcdMethod<Q, A> method, Q request, Duration timeout)
      throws IOException {
    return parse(method, send(method.name(), request.toByteArray(), timeout));
  }

  /**
   * Sends a request, and tells the node's watchdog not to count it as stalled before its timeout,
   * which is long for a compaction or a defragmentation.
   */
  private byte[] send(String method, byte[] request, Duration timeout) throws IOException {
    return Fence.request(timeout, () -> channel.call(method, request, timeout));
  }

  /**
   * Parses a response without copying: the message's keys and values share the response's array.
   */
  private static <A> A parse(EtcdMethod<?, A> method, byte[] response) throws IOException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(response).newCodedInput();
    in.enableAliasing(true);
    try {
      return method.answers().parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("etcd's response to " + method.name() + " is malformed", e);
    }
  }

  /** Closes the connections, which ends all calls and watches. A later call reconnects. */
  @Override
  public void close() {
    channel.close();
  }
}
