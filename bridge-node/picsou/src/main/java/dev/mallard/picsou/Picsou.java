package dev.mallard.picsou;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.host.Instruments;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One replica's end of the link between its cluster and another one. It {@linkplain #transmit
 * transmits} its own cluster's entries, and {@linkplain #deliver delivers} the other cluster's.
 * Thread-safe.
 *
 * <p>The application must guarantee that:
 *
 * <ol>
 *   <li>every correct replica transmits the same committed entries, with the indexes 1, 2, 3 and so
 *       on, whether it is a leader or not;
 *   <li>it can transmit an entry again until that is {@linkplain #quacked quacked};
 *   <li>it {@linkplain #confirm confirms} an entry only once its effect survives a crash, and
 *       ignores an index that it has applied already;
 *   <li>a key runs in one replica at a time, and in no other pair of clusters with the same ids.
 * </ol>
 *
 * <p>Once the replica has halted, its methods throw {@link HaltedException}, and once it is closed,
 * {@link IllegalStateException}.
 */
public final class Picsou implements AutoCloseable {
  /** The largest size of an entry, in bytes. Refuse a larger one before it gets an index. */
  public static final int ENTRY_BYTES_MAX = 2_000_000;

  private final RunningReplica replica;

  private Picsou(RunningReplica replica) {
    this.replica = replica;
  }

  /**
   * Begins to configure a replica. Give both clusters' first members, also after they have changed,
   * unless you {@linkplain Builder#resume resume} from a snapshot.
   */
  public static Builder builder(MemberKey key, Cluster local, Cluster remote) {
    return new Builder(key, local, remote);
  }

  /** Returns the index of the entry to transmit next. After a start, this is where to resume. */
  public long nextIndex() {
    return replica.outgoing().transmitted() + 1;
  }

  /**
   * Transmits a copy of a buffer's remaining bytes, and leaves its position unchanged.
   *
   * @see #transmit(long, int, Consumer)
   */
  public void transmit(long index, ByteBuffer payload) throws InterruptedException {
    transmit(index, payload.remaining(), target -> target.put(payload.duplicate()));
  }

  /**
   * Transmits a committed entry, which the application writes straight into the library's memory.
   * Blocks while too many entries lack a quack, or receivers lag too far. An index below {@link
   * #nextIndex} is only compared with the entry that was transmitted. The replica keeps at least
   * the last 4,096 entries for that, except those that {@link Builder#resume} has skipped.
   *
   * @param writer must put exactly {@code size} bytes, and must not keep the buffer
   * @throws IllegalArgumentException if the index is above {@link #nextIndex}, or below it and the
   *     entry differs or cannot be compared; if the size is above {@link #ENTRY_BYTES_MAX}, or the
   *     writer leaves bytes remaining. Nothing is then transmitted
   */
  public void transmit(long index, int size, Consumer<ByteBuffer> writer)
      throws InterruptedException {
    replica.outgoing().transmit(index, size, writer);
  }

  /**
   * Transmits a committed change of this cluster's members, as the entry with the change's
   * {@linkplain Cluster#at index}. The present members certify it, and the new ones all later
   * entries. Keep the present members running until it is quacked, and until the remaining members
   * have received all that a leaving one has.
   */
  public void transmitMembers(Cluster next) throws InterruptedException {
    replica.outgoing().transmitMembers(next);
  }

  /** Waits until the next entry can be transmitted without blocking. Returns false on a timeout. */
  public boolean awaitCapacity(Duration timeout) throws InterruptedException {
    return replica.outgoing().awaitCapacity(timeout);
  }

  /**
   * Returns the index up to which this replica's transmitted entries are quacked: a correct replica
   * of the other cluster holds them, so the application may discard them. They may not have been
   * applied yet.
   */
  public long quacked() {
    return replica.outgoing().quacked();
  }

  /** Waits until {@link #quacked} has reached an index. Returns false on a timeout. */
  public boolean awaitQuacked(long index, Duration timeout) throws InterruptedException {
    return replica.outgoing().awaitQuacked(index, timeout);
  }

  /**
   * Starts passing the other cluster's entries to a receiver, from the first one that is not
   * confirmed. Returns at once, and may be called only once.
   */
  public void deliver(Receiver receiver) {
    replica.incoming().deliver(Objects.requireNonNull(receiver));
  }

  /**
   * Confirms that the delivered entries up to an index are applied. A crash may lose the newest
   * confirmations, and those entries are then delivered again. While 4,096 entries are unconfirmed,
   * this replica acknowledges no more, which normally makes the senders wait. Never blocks.
   *
   * @throws IllegalArgumentException if this replica has not delivered that entry
   */
  public void confirm(long index) {
    replica.incoming().confirm(index);
  }

  /**
   * Confirms that this cluster has applied the entries up to an index, even if this replica has not
   * delivered them. It then skips them. This suits a cluster that applies them through its own
   * consensus.
   *
   * @param remote the other cluster's members after that entry
   */
  public void confirm(long index, Cluster remote) {
    replica.incoming().confirm(index, remote);
  }

  /** Returns the replica's progress. */
  public Status status() {
    return replica.status();
  }

  /**
   * Interrupts the receiver, and stops the replica. Entries that are not quacked resume at the next
   * start.
   */
  @Override
  public void close() {
    replica.close();
  }

  /**
   * The settings of a replica. By default it encrypts, signs, and needs a {@link #dataFolder}. All
   * replicas of both clusters must agree on signatures and encryption.
   */
  public static final class Builder {
    private final MemberKey key;
    private final Cluster local;
    private final Cluster remote;
    private Optional<Path> folder = Optional.empty();
    private boolean isInMemory;
    private Protection protection = Protection.SIGNED;
    private Optional<Endpoint> endpoint = Optional.empty();
    private Optional<String> listenHost = Optional.empty();
    private long quacked;
    private long applied;
    private Instruments instruments = Instruments.NONE;

    private Builder(MemberKey key, Cluster local, Cluster remote) {
      this.key = Objects.requireNonNull(key);
      this.local = Objects.requireNonNull(local);
      this.remote = Objects.requireNonNull(remote);
    }

    /** Sets the folder of this replica's journal. It must be new, empty, or this replica's own. */
    public Builder dataFolder(Path path) {
      folder = Optional.of(path);
      return this;
    }

    /**
     * Keeps no journal on disk. A restart then counts as a fault, and quacked entries are lost if
     * more than the other cluster's faulty stake restarts before it has applied them.
     */
    public Builder inMemory() {
      isInMemory = true;
      return this;
    }

    /** Signs no attestation or ack. Neither cluster may then have Byzantine stake. */
    public Builder withoutSignatures() {
      protection = protection.isSigned() ? Protection.ENCRYPTED : protection;
      return this;
    }

    /** Uses neither TLS nor signatures. Only for a network that no third party can reach. */
    public Builder withoutSignaturesOrTls() {
      protection = Protection.PLAIN;
      return this;
    }

    /**
     * Sets the {@code host:port} at which peers reach this replica. The default is its member's
     * endpoint, so a replica needs this only if it is not among the given members, or has moved.
     */
    public Builder endpoint(String hostAndPort) {
      endpoint = Optional.of(Member.parse(hostAndPort));
      return this;
    }

    /** Sets the address to listen on, such as {@code 0.0.0.0}. The default is the endpoint's. */
    public Builder listenHost(String host) {
      listenHost = Optional.of(host);
      return this;
    }

    /**
     * Resumes from a snapshot of the application, if that is ahead of the data folder. The
     * builder's clusters must be the members after these two entries.
     *
     * @param quackedIndex the last of this cluster's entries that the snapshot has discarded
     *     because it was quacked
     * @param appliedIndex the last of the other cluster's entries that the snapshot has applied
     */
    public Builder resume(long quackedIndex, long appliedIndex) {
      Indexes.require("the quacked index", quackedIndex, 0);
      Indexes.require("the applied index", appliedIndex, 0);
      quacked = quackedIndex;
      applied = appliedIndex;
      return this;
    }

    /** Internal: lets Mallard's benchmarks count and disturb traffic. It may change or go. */
    public Builder instrument(Instruments hooks) {
      instruments = hooks;
      return this;
    }

    /**
     * Starts the replica. It connects to its peers in the background.
     *
     * @throws IllegalArgumentException if the settings contradict each other
     * @throws IOException if the port or the data folder cannot be used
     */
    public Picsou start() throws IOException {
      if (isInMemory == folder.isPresent()) {
        throw new IllegalArgumentException("call either dataFolder(path) or inMemory()");
      }
      Endpoint own = endpoint.orElseGet(this::memberEndpoint);
      return new Picsou(
          RunningReplica.start(
              new Settings(
                  key,
                  local,
                  remote,
                  folder,
                  protection,
                  own,
                  listenHost.orElse(own.host()),
                  quacked,
                  applied,
                  instruments)));
    }

    private Endpoint memberEndpoint() {
      return local.members().stream()
          .filter(member -> member.id().equals(key.id()))
          .map(member -> Member.parse(member.endpoint()))
          .findFirst()
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "the "
                      + key
                      + " is no member of the local cluster "
                      + local.id()
                      + ": check the order of the clusters, or call endpoint(hostAndPort) if a later change adds this member"));
    }
  }
}
