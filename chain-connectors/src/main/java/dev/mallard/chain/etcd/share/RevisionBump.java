package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The etcd revision bump that a mirror's standby cluster needs after it has become the primary. A
 * bump raises a cluster's revision number and marks all earlier revisions as compacted. The standby
 * numbers its revisions independently of the old primary, so without a bump, a watcher that resumes
 * from a revision of the old primary silently misses changes.
 *
 * @param floor the revision at or above which the cluster counts as bumped
 * @param amount the value for {@code --bump-revision}
 * @param isKubernetes whether the keys belong to a Kubernetes API server, all of whose clients
 *     resume watches
 */
public record RevisionBump(long floor, long amount, boolean isKubernetes) {
  /**
   * The recommended bump exceeds the primary's last replicated revision by this many revisions,
   * which is more than a primary creates in a week at 1,500 writes a second.
   */
  private static final long MARGIN = 1_000_000_000;

  /**
   * A new primary counts as bumped once its revision is this far above both its own revision at the
   * failover and the old primary's last replicated revision. This is less than {@link #MARGIN},
   * because an operator may choose a smaller bump than recommended.
   */
  private static final long MARGIN_MIN = 1_000_000;

  /**
   * Computes the etcd revision bump for a standby cluster that becomes the primary in the given
   * state.
   */
  static RevisionBump of(Sharing copy, Sharing.State state) throws IOException {
    long primary = state.applied().point().revision();
    boolean isKubernetes =
        copy.etcd().get(Key.of("compact_rev_key")).isPresent()
            || new KeyCursor(
                    copy.etcd(), List.of(KeyRange.below(Key.of("/registry/"))), EtcdClient.NOW)
                .hasNext();
    return new RevisionBump(
        Math.max(primary, state.revision()) + MARGIN_MIN, primary + MARGIN, isKubernetes);
  }

  /**
   * Returns the etcd revision bump that a cluster still needs after it became the primary, or empty
   * if it needs none.
   */
  public static Optional<RevisionBump> pending(Sharing sharing) throws IOException {
    EtcdClient.Reading read = sharing.etcd().read(key(sharing));
    return read.get(key(sharing))
        .map(stored -> Protos.parse(SharingProto.RevisionBump.parser(), stored.value()))
        .map(in -> new RevisionBump(in.getFloor(), in.getAmount(), in.getIsKubernetes()))
        .filter(bump -> read.revision() < bump.floor);
  }

  static Key key(Sharing sharing) {
    return sharing.key("revision-bump");
  }

  Bytes toBytes() {
    return Protos.bytes(
        SharingProto.RevisionBump.newBuilder()
            .setFloor(floor)
            .setAmount(amount)
            .setIsKubernetes(isKubernetes));
  }

  /** Returns the options to pass to {@code etcdutl snapshot restore}. */
  public String options() {
    return "--bump-revision " + amount + " --mark-compacted";
  }

  /**
   * Returns the warning for operators that this revision bump has not been applied, with its
   * remedy.
   */
  public SharingStatus.Trouble trouble() {
    return new SharingStatus.Trouble(
        "no revision bump followed the promotion: a watch that resumes from a revision of the"
            + " former primary misses changes",
        "restore a snapshot of this cluster with "
            + options()
            + ", see docs/operate/ETCD.md#failover; or restart all watchers, and pass --dismiss");
  }
}
