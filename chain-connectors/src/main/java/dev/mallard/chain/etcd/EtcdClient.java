package dev.mallard.chain.etcd;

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

/**
 * One member of an etcd cluster. Reads are linearizable: they show all that any member has
 * confirmed before. Field numbers are those of etcd's {@code rpc.proto}. Calls block; thread-safe.
 */
public final class EtcdClient implements AutoCloseable {
  /** In the place of a revision: the newest. */
  public static final long NOW = 0;

  /** Of anything in an answer, which has a limit in bytes too. */
  public static final int REPEATED_MAX = 1 << 20;

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration MAINTENANCE_TIMEOUT = Duration.ofMinutes(10);
  private static final List<String> LOGIN_WANTED =
      List.of("user name is empty", "invalid auth token", "revision of auth store is old");

  private final EtcdAccess access;
  private final GrpcChannel channel;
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
      ProtoMessage answer =
          call("KV/Range", keys.toRequest().number(3, keysMax).number(4, revision));
      return reading(answer, List.of(answer));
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
    ProtoWriter request = new ProtoWriter();
    Stream.concat(
            keys.stream().map(key -> KeyRange.of(key).toRequest().number(4, revision)),
            bare.stream()
                .map(key -> KeyRange.of(key).toRequest().number(4, revision).flag(8, true)))
        .forEach(range -> request.message(2, new ProtoWriter().message(1, range)));
    ProtoMessage answer = call("KV/Txn", request);
    return reading(
        answer, answer.messages(3, REPEATED_MAX).stream().map(each -> each.message(1)).toList());
  }

  /** A few short keys as they are now. */
  public Reading read(Key... keys) throws IOException {
    return read(List.of(keys), List.of(), NOW);
  }

  private static Reading reading(ProtoMessage answer, List<ProtoMessage> ranges) {
    NavigableMap<Key, KeyValue> found = new TreeMap<>();
    long count = 0;
    for (ProtoMessage range : ranges) {
      range.messages(2, REPEATED_MAX).stream()
          .map(KeyValue::read)
          .forEach(pair -> found.put(pair.key(), pair));
      count += range.number(4);
    }
    return new Reading(answer.message(1).number(3), found, count);
  }

  /**
   * Makes a transaction's writes.
   *
   * @return their revision; empty if a condition did not hold
   * @throws IOException if it is not known whether they were made
   */
  public OptionalLong commit(Transaction transaction) throws IOException {
    ProtoMessage answer = call("KV/Txn", transaction.toRequest());
    return answer.flag(2) ? OptionalLong.of(answer.message(1).number(3)) : OptionalLong.empty();
  }

  /**
   * All changes of some keys, from a revision on. It asks for no fragments: etcd takes minutes to
   * cut those of a large deletion.
   */
  public EtcdWatch watch(KeyRange keys, long revision) throws IOException {
    get(Key.EMPTY.next()); // logs in, if that is due
    ProtoWriter create = keys.toRequest().number(3, revision);
    return new EtcdWatch(
        channel.call("Watch/Watch", new ProtoWriter().message(1, create), token, Duration.ZERO));
  }

  /** Makes a lease, and returns its id; with an id of 0 etcd chooses one. */
  public long grant(long id, long seconds) throws IOException {
    return call("Lease/LeaseGrant", new ProtoWriter().number(1, seconds).number(2, id)).number(2);
  }

  /** Lets a lease begin anew; false if it has ended. */
  public boolean keepAlive(long lease) throws IOException {
    return call("Lease/LeaseKeepAlive", new ProtoWriter().number(1, lease)).number(3) > 0;
  }

  /** The seconds that a lease was granted for; 0 if it has ended. */
  public long leaseSeconds(long lease) throws IOException {
    return call("Lease/LeaseTimeToLive", new ProtoWriter().number(1, lease)).number(4);
  }

  /** The member's size and quota, and the cluster's alarms. */
  public EtcdStatus status() throws IOException {
    ProtoMessage status = call("Maintenance/Status", new ProtoWriter());
    long quota = status.number(12);
    if (quota == 0) {
      quota = MemberMetrics.fetch(name(), access).gauge("etcd_server_quota_backend_bytes");
    }
    return new EtcdStatus(
        status.text(2),
        status.message(1).number(2),
        status.message(1).number(3),
        status.number(3),
        status.number(9),
        quota < 0 ? Long.MAX_VALUE : quota,
        status.messages(8, REPEATED_MAX).stream()
            .map(ProtoMessage::toText)
            .filter(error -> error.contains("alarm:"))
            .map(error -> error.substring(error.indexOf("alarm:") + "alarm:".length()).strip())
            .distinct()
            .toList());
  }

  /**
   * Makes the cluster forget its history before a revision, and returns when this member has freed
   * the space. It is no error if that history is forgotten already. Recent releases of etcd allow
   * it only to role {@code root}.
   */
  public void compact(long revision) throws IOException {
    try {
      call("KV/Compact", new ProtoWriter().number(1, revision).flag(2, true), MAINTENANCE_TIMEOUT);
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
    call("Maintenance/Defragment", new ProtoWriter(), MAINTENANCE_TIMEOUT);
  }

  /**
   * Clears this member's {@code NOSPACE} alarm, if it has raised one. Recent releases of etcd allow
   * it only to role {@code root}.
   */
  public void disarmNoSpace() throws IOException {
    call(
        "Maintenance/Alarm",
        new ProtoWriter().number(1, 2).number(2, status().memberId()).number(3, 1));
  }

  /**
   * Any method with one answer, such as {@code Auth/RoleList}. Logs in when etcd asks for it.
   *
   * @throws EtcdException if it is refused
   */
  public ProtoMessage call(String method, ProtoWriter request) throws IOException {
    return call(method, request, ANSWER_TIMEOUT);
  }

  private ProtoMessage call(String method, ProtoWriter request, Duration timeout)
      throws IOException {
    try {
      return call(method, request, token, timeout);
    } catch (EtcdException refused) {
      if (LOGIN_WANTED.stream().noneMatch(refused::says)) {
        throw refused;
      }
      token =
          call("Auth/Authenticate", access.login().orElseThrow(() -> refused), "", ANSWER_TIMEOUT)
              .text(2);
      return call(method, request, token, timeout);
    }
  }

  private ProtoMessage call(String method, ProtoWriter request, String withToken, Duration timeout)
      throws IOException {
    try (GrpcChannel.Answers answers = channel.call(method, request, withToken, timeout)) {
      return answers.only();
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
