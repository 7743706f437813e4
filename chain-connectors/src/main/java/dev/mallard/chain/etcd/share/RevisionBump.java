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
 * A promoted copy counts revisions of its own. A watcher that resumes from one of the primary's
 * misses changes silently, unless etcd's revision bump has made all of those "compacted".
 *
 * @param floor a revision that shows the bump
 * @param amount for {@code --bump-revision}
 * @param isKubernetes whether the keys are those of an API server, whose clients all resume watches
 */
public record RevisionBump(long floor, long amount, boolean isKubernetes) {
  /** Beyond the recovery point: more than a primary makes in a week at 1,500 writes a second. */
  private static final long MARGIN = 1_000_000_000;

  /** An operator may choose a smaller amount. */
  private static final long MARGIN_MIN = 1_000_000;

  /** For a copy that is promoted in this state. */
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

  /** The bump that a promoted cluster still needs, if it does. */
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

  /** The options of {@code etcdutl snapshot restore}. */
  public String options() {
    return "--bump-revision " + amount + " --mark-compacted";
  }

  /** What an operator should know. */
  public SharingStatus.Trouble trouble() {
    return new SharingStatus.Trouble(
        "no revision bump followed the promotion: a watch that resumes from a revision of the former primary misses changes",
        "restore a snapshot of this cluster with "
            + options()
            + ", see docs/ETCD.md#failover; or restart all watchers, and give --dismiss");
  }
}
