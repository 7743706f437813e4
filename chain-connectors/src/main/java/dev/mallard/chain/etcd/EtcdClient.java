package dev.mallard.chain.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import dev.mallard.chain.generated.etcd.AlarmRequest;
import dev.mallard.chain.generated.etcd.AlarmType;
import dev.mallard.chain.generated.etcd.AuthenticateRequest;
import dev.mallard.chain.generated.etcd.CompactionRequest;
import dev.mallard.chain.generated.etcd.DefragmentRequest;
import dev.mallard.chain.generated.etcd.LeaseGrantRequest;
import dev.mallard.chain.generated.etcd.LeaseKeepAliveRequest;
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
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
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
import org.apache.tuweni.bytes.Bytes;

/**
 * One member of an etcd cluster. Reads are linearizable: they show all that any member has
 * confirmed before. Works with etcd 3.4 to 3.6. Calls block; thread-safe.
 */
public final class EtcdClient implements AutoCloseable {
  /** In the place of a revision: the newest. */
  public static final long NOW = 0;

  /**
   * Of anything in an answer, which has a limit in bytes too.
   *
   * @deprecated only {@link ProtoMessage} needs it
   */
  @Deprecated public static final int REPEATED_MAX = 1 << 20;

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration MAINTENANCE_TIMEOUT = Duration.ofMinutes(10);
  private static final List<String> LOGIN_WANTED =
      List.of(
          "user name is empty",
          "invalid auth token",
          "revision of auth store is old",
          "revision in header is old");

  private final EtcdAccess access;
  private final GrpcChannel channel;
  private final StatusReader status;
  private volatile String token = "";

  /**
   * Asks nothing yet.
   *
   * @param member its client address, as {@link EtcdAccess} reads it
   * @throws IOException if files that it names are of no use
   */
  public EtcdClient(URI member) throws IOException {
    this.access = new EtcdAccess(member);
    this.channel = new GrpcChannel(member, access);
    this.status = new StatusReader(channel, access);
  }

  /** Where it is, without credentials. */
  public String name() {
    return channel.name();
  }

  /**
   * Keys as they were in one revision.
   *
   * @param revision the newest of the cluster
   * @param count how many there are, of which {@code found} has the first
   */
  public record Reading(long revision, NavigableMap<Key, KeyValue> found, long count) {
    /** One of them, if it exists. */
    public Optional<KeyValue> get(Key key) {
      return Optional.ofNullable(found.get(key));
    }

    /** When one was last changed; 0 if it does not exist. */
    public long revisionOf(Key key) {
      return get(key).map(KeyValue::revision).orElse(0L);
    }

    /** Whether the range has no more. */
    public boolean isAll() {
      return found.size() == count;
    }
  }

  /** A key, if it exists. */
  public Optional<KeyValue> get(Key key) throws IOException {
    return range(KeyRange.of(key), 1, NOW).get(key);
  }

  /** The first keys of a range; fewer than {@code keysMax} if they are long. */
  public Reading range(KeyRange keys, int keysMax, long revision) throws IOException {
    try {
      RangeResponse answer =
          call(EtcdMethod.RANGE, request(keys, revision).setLimit(keysMax).build());
      return reading(answer.getHeader(), List.of(answer));
    } catch (EtcdException e) {
      if (!e.says(EtcdException.TOO_LONG)) {
        throw e;
      }
      if (keysMax == 1) {
        throw new IOException(
            "a value from key " + keys.from().cut(200) + " on has more than 6 MiB", e);
      }
      return range(keys, (keysMax + 3) / 4, revision);
    }
  }

  /**
   * Up to 128 keys at once.
   *
   * @param keys whose values are wanted, and short
   * @param bare whose values are left out
   */
  public Reading read(Collection<Key> keys, Collection<Key> bare, long revision)
      throws IOException {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    Stream.concat(
            keys.stream().map(key -> request(KeyRange.of(key), revision)),
            bare.stream().map(key -> request(KeyRange.of(key), revision).setKeysOnly(true)))
        .forEach(range -> request.addSuccess(RequestOp.newBuilder().setRequestRange(range)));
    TxnResponse answer = call(EtcdMethod.TXN, request.build());
    return reading(
        answer.getHeader(),
        answer.getResponsesList().stream().map(ResponseOp::getResponseRange).toList());
  }

  /** A few short keys as they are now. */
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
   * Makes a transaction's writes.
   *
   * @return their revision; empty if a condition did not hold
   * @throws IOException if it is not known whether they were made
   */
  public OptionalLong commit(Transaction transaction) throws IOException {
    TxnResponse answer = call(EtcdMethod.TXN, transaction.toRequest());
    return answer.getSucceeded()
        ? OptionalLong.of(answer.getHeader().getRevision())
        : OptionalLong.empty();
  }

  /**
   * All changes of some keys, from a revision on. It asks for no fragments: etcd takes minutes to
   * cut those of a large deletion.
   */
  public EtcdWatch watch(KeyRange keys, long revision) throws IOException {
    get(Key.EMPTY.next()); // logs in, if that is due
    WatchRequest request =
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(keys.wireKey())
                    .setRangeEnd(keys.wireEnd())
                    .setStartRevision(revision))
            .build();
    return new EtcdWatch(
        channel.stream(EtcdMethod.WATCH.name(), request.toByteArray(), token, ANSWER_TIMEOUT));
  }

  /** Makes a lease, and returns its id; with an id of 0 etcd chooses one. */
  public long grant(long id, long seconds) throws IOException {
    return call(
            EtcdMethod.LEASE_GRANT,
            LeaseGrantRequest.newBuilder().setTtl(seconds).setId(id).build())
        .getId();
  }

  /** Lets a lease begin anew; false if it has ended. */
  public boolean keepAlive(long lease) throws IOException {
    return call(
                EtcdMethod.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setId(lease).build())
            .getTtl()
        > 0;
  }

  /** The seconds that a lease was granted for; 0 if it has ended. */
  public long leaseSeconds(long lease) throws IOException {
    return call(
            EtcdMethod.LEASE_TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder().setId(lease).build())
        .getGrantedTtl();
  }

  /** The member's size and quota, and the cluster's alarms. */
  public EtcdStatus status() throws IOException {
    return status.read(this);
  }

  /**
   * Makes the cluster forget its history before a revision, and returns when this member has freed
   * the space. It is no error if that history is forgotten already. Recent releases of etcd allow
   * it only to role {@code root}.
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
   * Shrinks this member's database file to what is in use. The member serves nothing meanwhile.
   * Needs role {@code root}.
   */
  public void defragment() throws IOException {
    call(EtcdMethod.DEFRAGMENT, DefragmentRequest.getDefaultInstance(), MAINTENANCE_TIMEOUT);
  }

  /**
   * Clears this member's {@code NOSPACE} alarm, if it has raised one. Recent releases of etcd allow
   * it only to role {@code root}.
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
   * Any method with one answer. Logs in when etcd asks for it.
   *
   * @throws EtcdException if it is refused
   */
  public <Q extends MessageLite, A> A call(EtcdMethod<Q, A> method, Q request) throws IOException {
    return call(method, request, ANSWER_TIMEOUT);
  }

  /**
   * Any method with one answer, such as {@code Auth/RoleList}. Logs in when etcd asks for it.
   *
   * @throws EtcdException if it is refused
   * @deprecated use {@link #call(EtcdMethod, MessageLite)}
   */
  @Deprecated
  public ProtoMessage call(String method, ProtoWriter request) throws IOException {
    return new ProtoMessage(
        Bytes.wrap(exchange(method, request.toBytes().toArrayUnsafe(), ANSWER_TIMEOUT)));
  }

  private <Q extends MessageLite, A> A call(EtcdMethod<Q, A> method, Q request, Duration timeout)
      throws IOException {
    return parse(method, exchange(method.name(), request.toByteArray(), timeout));
  }

  private byte[] exchange(String method, byte[] request, Duration timeout) throws IOException {
    try {
      return channel.call(method, request, token, timeout);
    } catch (EtcdException refused) {
      if (LOGIN_WANTED.stream().noneMatch(refused::says)) {
        throw refused;
      }
      token = logIn(access.login().orElseThrow(() -> refused));
      return channel.call(method, request, token, timeout);
    }
  }

  private String logIn(AuthenticateRequest user) throws IOException {
    byte[] answer =
        channel.call(EtcdMethod.AUTHENTICATE.name(), user.toByteArray(), "", ANSWER_TIMEOUT);
    return parse(EtcdMethod.AUTHENTICATE, answer).getToken();
  }

  /** Keys and values stay in the answer's array until they are taken out. */
  private static <A> A parse(EtcdMethod<?, A> method, byte[] answer) throws IOException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(answer).newCodedInput();
    in.enableAliasing(true);
    try {
      return method.answers().parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      throw new IOException("its answer to " + method.name() + " is malformed", e);
    }
  }

  /** Ends all calls and watches. */
  @Override
  public void close() {
    channel.close();
  }
}
