package dev.mallard.testnet.robustness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.RevisionBump;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fails over and back with the commands of docs/operate/ETCD.md, and bumps the revision both times.
 */
@Tag("system")
final class FailbackTest {

  private static final Pattern BUMP = Pattern.compile("--bump-revision (\\d+) --mark-compacted");
  private static final long KEPT_ID = 1;
  private static final long REUSED_ID = 2;
  private static final long REVOKED_ID = 3;
  private static final long NEW_ID = 4;

  /**
   * Accepts that clients can still write to the old primary. It cannot be fenced off, because the
   * test's clusters have no authentication.
   */
  private static final String UNFENCED = "--accept=unfenced-primary";

  private final Grants grants = new Grants();

  @Test
  void keysAndLeasesSurviveFailoverAndFailback(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp)
      throws Exception {
    NetworkFolder folder = new NetworkFolder(temp);
    Path etcd = Cluster.builtEtcd();
    try (Cluster home = new Cluster(folder, etcd, 1, Cluster.AMPLE_QUOTA_BYTES);
        Cluster standby = new Cluster(folder, etcd, 2, Cluster.AMPLE_QUOTA_BYTES)) {
      try {
        Cluster.launch(home, standby, Protection.SIGNED);
        failOverAndBack(home, standby);
      } catch (AssertionError e) {
        System.out.println(home.diagnosis() + standby.diagnosis());
        throw e;
      }
    }
  }

  private void failOverAndBack(Cluster home, Cluster standby) throws IOException {
    home.commit(
        new Transaction().put(key("kept"), "1").put(key("changed"), "1").put(key("deleted"), "1"));
    lease(home, KEPT_ID, 10_000);
    Grants.Grant reused = lease(home, REUSED_ID, 20_000);
    Grants.Grant revoked = lease(home, REVOKED_ID, 30_000);
    Oracle oracle = mirror(home, standby);
    long replicated = oracle.awaitReplicated(standby);

    home.killNodes();
    home.commit(new Transaction().put(key("lost"), "1").delete(KeyRange.of(key("kept"))));
    assertRefused("--accept unpromoted-copy", "ledger", "unshare", url(standby));
    assertRefused("--accept unfenced-primary", "mirror", "promote", url(standby));
    assertRefused(
        "--accept changes-in-flight",
        "mirror",
        "promote",
        url(standby),
        "--primary",
        url(home),
        UNFENCED);
    promoteAndBump(standby, home, oracle, replicated);
    assertRefused(
        "--overwrite names chain 1",
        "mirror",
        "start",
        "--primary",
        url(home),
        "--copy",
        url(standby),
        "--unfenced",
        "--overwrite=1");

    // The old primary still has all three leases, with their first TTLs.
    home.startNodes();
    standby.commit(new Transaction().put(key("changed"), "2"));
    oracle = mirror(standby, home);
    oracle.awaitReplicated(home);
    revoke(standby, revoked);
    revoke(standby, reused);
    lease(standby, REUSED_ID, 40_000);
    standby.commit(new Transaction().put(key("added"), "2").delete(KeyRange.of(key("deleted"))));
    replicated = oracle.awaitReplicated(home);
    verify(standby, home);
    promoteAndBump(home, standby, oracle, replicated, "--primary=" + url(standby));
    assertEquals(
        Map.of(KEPT_ID, 10_000L, REUSED_ID, 40_000L), Oracle.Contents.of(home).leaseSeconds());

    oracle = mirror(home, standby);
    oracle.awaitReplicated(standby);
    home.commit(new Transaction().put(key("changed"), "3").delete(KeyRange.of(key("added"))));
    lease(home, NEW_ID, 50_000);
    oracle.awaitReplicated(standby);
    verify(home, standby);
    mallard("mirror", "status", url(home), url(standby));
  }

  private Oracle mirror(Cluster primary, Cluster copy) {
    Oracle oracle = new Oracle(primary, grants, new Tally());
    mallard(
        "mirror",
        "start",
        "--primary",
        url(primary),
        "--copy",
        url(copy),
        "--unfenced",
        "--overwrite=" + Retry.get("the copy's ID", () -> copy.sharing().desk().rsm().value()));
    return oracle;
  }

  private static void promoteAndBump(
      Cluster copy, Cluster primary, Oracle oracle, long revision, String... options)
      throws IOException {
    Object[] promote =
        Stream.concat(
                Stream.of("mirror", "promote", url(copy), "--quiet-seconds=1", UNFENCED),
                Stream.of(options))
            .toArray();
    assertRefused("--accept resumed-watches", promote);
    String output = mallard("mirror", "promote", url(copy), "--accept=resumed-watches");
    oracle.assertPromoted(Oracle.Contents.of(copy), revision);
    Matcher bump = BUMP.matcher(output);
    assertTrue(bump.find(), output);
    assertTrue(isBumpPending(copy));

    copy.bumpRevision(Long.parseLong(bump.group(1)));

    oracle.assertPromoted(Oracle.Contents.of(copy), revision);
    assertFalse(isBumpPending(copy));
    mallard(promote);
    long seen = Retry.get("the old primary's revision", primary::revision);
    Retry.run(
        "a read at the old primary's revision fails as compacted",
        () -> {
          IOException refusal = assertThrows(IOException.class, () -> copy.keysAt(seen));
          if (!(refusal instanceof EtcdException etcd && etcd.isCompacted())) {
            throw refusal;
          }
        });
  }

  private static boolean isBumpPending(Cluster cluster) {
    return Retry.get("the status", () -> RevisionBump.pending(cluster.sharing())).isPresent();
  }

  private Grants.Grant lease(Cluster cluster, long id, long seconds) {
    Grants.Grant grant = Retry.get("a lease", () -> grants.grant(cluster.client(), id, seconds));
    cluster.commit(grant.put(new Transaction(), key("leased/" + id), Bytes.EMPTY));
    return grant;
  }

  private void revoke(Cluster cluster, Grants.Grant grant) {
    Retry.run("a revocation", () -> grants.revoke(cluster.client(), grant));
  }

  private static void verify(Cluster primary, Cluster copy) {
    mallard("mirror", "verify", url(primary), url(copy));
  }

  /** Repeats a command until it succeeds, because an etcd election can fail any request. */
  private static String mallard(Object... arguments) {
    return Retry.get(Arrays.toString(arguments), () -> CommandResult.mallard(arguments).orThrow());
  }

  /**
   * Asserts that a command is refused for the given cause. Repeats the command while it fails for
   * another reason, such as an etcd election.
   */
  private static void assertRefused(String cause, Object... arguments) {
    Retry.run(
        Arrays.toString(arguments),
        () -> {
          CommandResult result = CommandResult.mallard(arguments);
          assertFalse(result.isSuccess(), result.output());
          if (!result.output().contains(cause)) {
            throw new IOException(result.output());
          }
        });
  }

  private static URI url(Cluster cluster) {
    return cluster.host().ledgerUrl();
  }

  private static Key key(String name) {
    return Cluster.PREFIX.plus(name);
  }
}
