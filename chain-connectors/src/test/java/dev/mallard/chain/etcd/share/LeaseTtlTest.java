package dev.mallard.chain.etcd.share;

import static dev.mallard.chain.etcd.share.Promotion.Risk.UNFENCED_PRIMARY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the TTLs of leases whose ids are granted more than once. */
@Tag("system")
final class LeaseTtlTest extends TwoClusters {
  private static void put(ClusterFixture side, String key, long lease) throws IOException {
    side.etcd.commit(new Transaction().put(Key.of(key), Bytes.of(1), lease));
  }

  private void regrant(long lease, long seconds) throws Exception {
    one.member.ctl("lease revoke " + Long.toHexString(lease));
    one.etcd.grant(lease, seconds);
  }

  @Test
  void promotionGrantsTheNewestTtl() throws Exception {
    start("a/", "b/");
    put(one, "a/owner", one.etcd.grant(1, 600));
    settle();
    regrant(1, 3_600);
    put(one, "a/owner", 1);
    settle();

    promoteAtAnyRisk(two.sharing);

    assertEquals(3_600, two.etcd.leaseSeconds(two.get("b/owner").lease()));
  }

  @Test
  void aKeyThatLeftItsLeaseGrantsNothing() throws Exception {
    put(one, "a/detached", one.etcd.grant(2, 600));
    start("a/", "b/");
    put(one, "a/detached", 0);
    settle();

    promoteAtAnyRisk(two.sharing);

    assertEquals(0, two.etcd.leaseSeconds(2));
  }

  @Test
  void anUnusedLeaseOfTheCopyIsReplaced() throws IOException {
    two.etcd.grant(3, 600);
    put(one, "a/owner", one.etcd.grant(3, 3_600));
    start("a/", "b/");

    promoteAtAnyRisk(two.sharing);

    assertEquals(3_600, two.etcd.leaseSeconds(two.get("b/owner").lease()));
  }

  @Test
  void aLeaseThatOtherKeysOfTheCopyUseIsKeptAndReported() throws IOException {
    put(two, "local", two.etcd.grant(4, 600));
    put(one, "a/owner", one.etcd.grant(4, 3_600));
    start("a/", "b/");

    promoteAtAnyRisk(two.sharing);

    assertEquals(4, two.get("local").lease());
    assertEquals(Set.of(Key.of("b/owner")), two.status().findings().keySet());
  }

  @Test
  void verifyFindsAWrongTtlAndAResynchronisationRepairsIt() throws IOException {
    put(one, "a/owner", one.etcd.grant(5, 3_600));
    start("a/", "b/");
    Key key = Key.of("b/owner");
    Bytes wrong = Protos.bytes(SharingProto.LeaseNote.newBuilder().setLease(5).setSeconds(3));
    two.etcd.commit(
        new Transaction().put(key, Bytes.of(1)).put(Leases.prefix(two.sharing).plus(key), wrong));

    assertEquals(
        Map.of(Key.of("a/owner"), "the lease's TTL is 3600 s, but 3 s on the copy"),
        Verification.of(one.sharing, two.sharing, false).first());
    start("a/", "b/");
    assertEquals(0, Verification.of(one.sharing, two.sharing, false).differences());
  }

  @Test
  void verifyIgnoresAGrantAfterTheComparedRevision() throws Exception {
    put(one, "a/owner", one.etcd.grant(6, 600));
    start("a/", "b/");
    regrant(6, 3_600);

    assertEquals(0, Verification.of(one.sharing, two.sharing, false).differences());
  }

  /** etcd starts with such a key in its database, and only logs an error. */
  @Test
  void aKeyThatOutlivedItsLeaseDoesNotStopTheMirror() throws IOException {
    put(one, "a/orphan", 0);
    long written = one.get("a/orphan").revision();

    assertEquals(0, new LeaseTtls(one.etcd).seconds(Key.of("a/orphan"), 7, written, written));
  }

  @Test
  void aLeaseThatEndsBeforeAllItsKeysAreAttachedIsReported() throws Exception {
    put(one, "a/first", one.etcd.grant(8, 600));
    start("a/", "b/");
    LeaseGrants grants = new LeaseGrants(two.sharing);
    grants.grantAll();
    put(one, "a/second", 8);
    settle();
    two.member.ctl("lease revoke 8");

    grants.grantAll();

    String finding = two.status().findings().getOrDefault(Key.of("b/second"), "none");
    assertTrue(finding.contains("expired during the promotion"), finding);
  }

  @Test
  void anInterruptedPromotionIsReportedUntilItIsRepeated() throws IOException {
    put(one, "a/owner", one.etcd.grant(0, 600));
    start("a/", "b/");
    Rules promoted =
        Rules.of(
            Rules.Kind.MIRROR, two.sharing.rules().shares().stream().map(Share::reversed).toList());
    two.etcd.commit(new Transaction().put(two.sharing.rulesKey(), promoted.toBytes()));

    assertTrue(two.status().trouble().orElseThrow().what().contains("unfinished"));
    promotion(two.sharing, Duration.ofSeconds(Promotion.QUIET_SECONDS), UNFENCED_PRIMARY).run();
    assertTrue(two.status().trouble().orElseThrow().what().startsWith("there is no copy"));
  }
}
