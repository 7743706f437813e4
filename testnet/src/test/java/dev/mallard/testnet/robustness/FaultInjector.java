package dev.mallard.testnet.robustness;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdMethod;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Mirror;
import dev.mallard.chain.etcd.share.Share;
import dev.mallard.chain.generated.etcd.AlarmRequest;
import dev.mallard.chain.generated.etcd.AlarmType;
import dev.mallard.chain.generated.etcd.DeleteRangeRequest;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/** Injects faults while the workload runs, and ends them as an operator would. */
final class FaultInjector {

  static final long COPY_QUOTA_BYTES = 16L << 20;

  /** Keys that fill the copy. Writing them directly costs less CPU than mirroring them. */
  private static final Key BALLAST = Key.of("ballast/");

  private static final Key BULK = Cluster.PREFIX.plus("bulk/");

  /** etcd rewrites whole leaves of its tree, so larger values make its file's size erratic. */
  private static final int FILL_VALUE_BYTES = 16_000;

  private static final int CHUNK_VALUES = 8;
  private static final long CHUNK_BYTES = 128 << 10;
  private static final int ALARM_ACTIVATE = 1;

  private static final EtcdMethod<AlarmRequest, Empty> ALARM =
      new EtcdMethod<>("Maintenance/Alarm", Empty.parser());

  /**
   * The etcd method that deletes a range of keys. Unlike a transaction, it works even when the
   * storage quota is exceeded.
   */
  private static final EtcdMethod<DeleteRangeRequest, Empty> DELETE =
      new EtcdMethod<>("KV/DeleteRange", Empty.parser());

  private final Cluster primary;
  private final Cluster copy;
  private final Oracle oracle;
  private final SplittableRandom random;
  private boolean hasBallast;
  private boolean hasPrimaryAlarm;

  FaultInjector(Cluster primary, Cluster copy, Oracle oracle, SplittableRandom random) {
    this.primary = primary;
    this.copy = copy;
    this.oracle = oracle;
    this.random = random;
  }

  void inject(Fault fault) throws IOException {
    switch (fault) {
      case KILL_PRIMARY_MEMBER -> anyHost(primary).killMember();
      case KILL_COPY_MEMBER -> anyHost(copy).killMember();
      case RESTART_PRIMARY_MEMBERS -> restartMembers(primary);
      case RESTART_COPY_MEMBERS -> restartMembers(copy);
      case KILL_PRIMARY_NODE -> killNode(primary);
      case KILL_COPY_NODE -> killNode(copy);
      case KILL_ALL_COPY_NODES -> copy.killNodes();
      case COMPACT_PRIMARY -> compactPrimary();
      case COMPACT_COPY ->
          Retry.run("the copy's compaction", () -> copy.client().compact(copy.revision()));
      case COMPACT_UNSENT_CHANGES -> compactUnsent(2);
      case PRIMARY_ALARM -> setPrimaryAlarm(true);
      case COPY_ALARM -> exceedCopyQuota();
      case FULL_COPY -> {
        fillCopyTo(COPY_QUOTA_BYTES - 24 * CHUNK_BYTES);
        writeBulk(24);
      }
      case SNAPSHOT_INTO_TIGHT_COPY -> {
        fillCopyTo(COPY_QUOTA_BYTES - 36 * CHUNK_BYTES);
        compactUnsent(random.nextInt(6, 20));
      }
      case LARGE_DELETION -> deleteInParts();
      case RESYNCHRONIZE -> startMirror();
    }
  }

  /** Starts the mirror, or makes a running one send a new snapshot. */
  void startMirror() {
    List<Share> shares = List.of(new Share(Cluster.PREFIX, Cluster.PREFIX, Share.Way.OUT));
    Retry.run(
        "mirror start",
        () ->
            Mirror.start(
                primary.sharing(),
                copy.sharing(),
                shares,
                /* mayOverwrite= */ false,
                /* mayBeUnfenced= */ true));
  }

  /** Ends the primary's faults. Nothing that runs is restarted. */
  void healPrimary() throws IOException {
    primary.startMembers();
    primary.startNodes();
    if (hasPrimaryAlarm) {
      setPrimaryAlarm(false);
    }
    delete(primary, BULK);
  }

  /**
   * Ends the copy's faults. Nothing that runs is restarted, and its nodes must reclaim the space.
   */
  void healCopy() throws IOException {
    copy.startMembers();
    copy.startNodes();
    if (hasBallast) {
      delete(copy, BALLAST);
      hasBallast = false;
    }
  }

  private Host anyHost(Cluster cluster) {
    return cluster.hosts().get(random.nextInt(Cluster.SIZE));
  }

  private void killNode(Cluster cluster) {
    (random.nextBoolean() ? cluster.leader() : anyHost(cluster)).killNode();
  }

  private static void restartMembers(Cluster cluster) throws IOException {
    cluster.killMembers();
    cluster.startMembers();
  }

  private void compactUnsent(int chunks) throws IOException {
    primary.killNodes();
    writeBulk(chunks);
    compactPrimary();
    primary.startNodes();
  }

  /**
   * Compacts the primary's history at the revision of a deletion. Some releases before etcd 3.6
   * would then drop that deletion from watches, so on those releases it compacts at the preceding
   * put.
   */
  private void compactPrimary() {
    Key key = Cluster.PREFIX.plus("compacted");
    long put = primary.commit(new Transaction().put(key, "deleted next"));
    long deletion = primary.commit(new Transaction().delete(KeyRange.of(key)));
    oracle.recordHistory();
    Retry.run(
        "the primary's compaction",
        () -> {
          boolean isAffected = primary.client().status().versionWarning().isPresent();
          primary.client().compact(isAffected ? put : deletion);
        });
  }

  private void setPrimaryAlarm(boolean isRaised) {
    AlarmRequest request =
        AlarmRequest.newBuilder()
            .setActionValue(isRaised ? ALARM_ACTIVATE : AlarmRequest.Action.DEACTIVATE_VALUE)
            .setMemberId(1)
            .setAlarm(AlarmType.NOSPACE)
            .build();
    Retry.run("the primary's alarm", () -> primary.client().call(ALARM, request));
    hasPrimaryAlarm = isRaised;
  }

  private void exceedCopyQuota() {
    Retry.until("the copy's alarm", () -> !addBallast(4 * COPY_QUOTA_BYTES));
    delete(copy, BALLAST);
  }

  private void fillCopyTo(long bytes) {
    Retry.run(
        "ballast on the copy",
        () -> {
          long live =
              copy.keysAt(copy.revision()).values().stream()
                  .mapToLong(pair -> pair.value().size())
                  .sum();
          copy.client().compact(copy.revision());
          // Defragment every member. Otherwise a member whose database file is larger than the
          // others' would raise the NOSPACE alarm.
          for (Host host : copy.hosts()) {
            if (host.hasMember()) {
              host.client().defragment();
            }
          }
          if (!addBallast(bytes - live)) {
            throw new IOException("the copy has no space");
          }
        });
  }

  /** Extends the ballast to the given size. Returns false if etcd has no space for it. */
  private boolean addBallast(long bytes) throws IOException {
    hasBallast = true;
    try {
      long present = copy.client().range(KeyRange.below(BALLAST), 1, EtcdClient.NOW).count();
      for (long index = present / CHUNK_VALUES; index * CHUNK_BYTES < bytes; index++) {
        copy.client().commit(chunk(BALLAST, index, new SplittableRandom(index)));
      }
      return true;
    } catch (EtcdException e) {
      if (!e.isOutOfSpace()) {
        throw e;
      }
      return false;
    }
  }

  private void writeBulk(int chunks) {
    for (int index = 0; index < chunks; index++) {
      primary.commit(chunk(BULK, index, random));
    }
  }

  private static Transaction chunk(Key prefix, long index, SplittableRandom random) {
    Transaction writes = new Transaction();
    for (int part = 0; part < CHUNK_VALUES; part++) {
      writes.put(prefix.plus(index + "/" + part), Workload.bytes(random, FILL_VALUE_BYTES));
    }
    return writes;
  }

  private void deleteInParts() {
    Key prefix = Cluster.PREFIX.plus("long/");
    for (int part = 0; part < 4; part++) {
      Transaction writes = new Transaction();
      for (int index = 0; index < 100; index++) {
        writes.put(prefix.plus(part + "/" + index + "x".repeat(4_000)), "");
      }
      primary.commit(writes);
    }
    delete(primary, prefix);
  }

  private static void delete(Cluster cluster, Key prefix) {
    DeleteRangeRequest request =
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(prefix.chars()))
            .setRangeEnd(ByteString.copyFromUtf8(prefix.plus(Key.END).chars()))
            .build();
    Retry.run("the deletion of " + prefix, () -> cluster.client().call(DELETE, request));
  }
}
