package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.EtcdStatus;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a mirror whose copy requires authentication and is read-only for applications, on the
 * oldest and the newest supported etcd.
 */
@Tag("system")
final class EtcdVersionsTest {
  private static final List<Share> SHARES =
      List.of(new Share(Key.of("a/"), Key.of("b/"), Share.Way.OUT));
  private static final String URL_TEMPLATE = "http://node:secret@127.0.0.1:PORT/mallard/";
  private static final long QUOTA_BYTES = 64 << 20;
  private static final List<String> OPTIONS =
      List.of("--bcrypt-cost=4", "--quota-backend-bytes=" + QUOTA_BYTES);

  @TempDir private Path primaryFolder;
  @TempDir private Path copyFolder;

  @Test
  void mirrorsAndPromotesOnTheOldestEtcd() throws Exception {
    String version = mirrorAndPromote(EtcdMember.oldestProgram());
    assertTrue(version.startsWith("3.4."), version);
  }

  @Test
  void mirrorsAndPromotesOnTheNewestEtcd() throws Exception {
    String version = mirrorAndPromote(EtcdMember.program());
    assertTrue(version.matches("3\\.\\d+\\.\\d+"), version);
  }

  @Test
  void aPromotionFencesThePrimaryAndLosesNoAcknowledgedWrite() throws Exception {
    String program = EtcdMember.program();
    try (EtcdMember first = EtcdMember.start(program, primaryFolder, URL_TEMPLATE, OPTIONS);
        EtcdMember second = EtcdMember.start(program, copyFolder, URL_TEMPLATE, OPTIONS);
        ClusterFixture primary = new ClusterFixture(first, 1, 2, primaryFolder.resolve("node"));
        ClusterFixture copy = new ClusterFixture(second, 2, 1, copyFolder.resolve("node"));
        EtcdLedger root = new EtcdLedger(urlAsUser("root", first));
        EtcdClient app = new EtcdClient(urlAsUser("app", first))) {
      TwoClusters both = new TwoClusters() {};
      both.one = primary;
      both.two = copy;
      both.start("b/", "b/");
      copy.put("mallard/clerk", "a node");
      enableAuthentication(first);
      Sharing old = new Sharing(root, primary.ledgerClient, copy.ledgerClient.rsm());
      Promotion promotion =
          new Promotion(copy.sharing, Optional.of(old), Set.of(), Duration.ZERO, _ -> {});
      Transaction write = new Transaction().put(Key.of("b/last"), "x");

      // The skipped value arrives only after the fence is raised, and the refusal lifts it again.
      primary.put("b/huge", "x".repeat(Change.VALUE_BYTES_MAX + 1));
      assertRefused("--accept differing-keys", () -> relayOnceFenced(both, old, promotion));
      assertTrue(app.commit(write).isPresent());
      primary.delete("b/huge");
      copy.status().dismiss(copy.sharing);

      relayOnceFenced(both, old, promotion);
      assertEquals(Map.of("last", "x"), copy.keys("b/"));
      assertRefused("permission denied", () -> app.commit(write));
      assertEquals(Optional.of(WriteFence.RETIRED), primary.status().trouble());
      assertRefused("fenced", () -> TwoClusters.promoteAtAnyRisk(old));
      assertRefused("permission denied", () -> app.commit(write));

      List<Share> shares = copy.sharing.rules().shares();
      Mirror.start(copy.sharing, old, shares, true, false);
      both.settle();
      TwoClusters.promoteAtAnyRisk(old);
      assertTrue(app.commit(write).isPresent());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPromotionRefusesAFenceThatMissesTheClients(boolean isOldest) throws Exception {
    String program = isOldest ? EtcdMember.oldestProgram() : EtcdMember.program();
    try (EtcdMember first = EtcdMember.start(program, primaryFolder, URL_TEMPLATE, OPTIONS);
        EtcdMember second = EtcdMember.start(program, copyFolder, URL_TEMPLATE, OPTIONS);
        ClusterFixture primary = new ClusterFixture(first, 1, 2, primaryFolder.resolve("node"));
        ClusterFixture copy = new ClusterFixture(second, 2, 1, copyFolder.resolve("node"));
        EtcdLedger root = new EtcdLedger(urlAsUser("root", first));
        EtcdClient app = new EtcdClient(urlAsUser("app", first))) {
      TwoClusters both = new TwoClusters() {};
      both.one = primary;
      both.two = copy;
      both.start("b/", "b/");
      enableAuthentication(first);
      Optional<Sharing> old =
          Optional.of(new Sharing(root, primary.ledgerClient, copy.ledgerClient.rsm()));
      Set<Promotion.Risk> accepted = EnumSet.of(Promotion.Risk.CHANGES_IN_FLIGHT);
      Promotion promotion = new Promotion(copy.sharing, old, accepted, Duration.ZERO, _ -> {});
      Transaction write = new Transaction().put(Key.of("b/last"), "x");

      first.ctl("--user=root:secret user add client:secret");
      first.ctl("--user=root:secret user grant-role node root");
      first.ctl("--user=root:secret user grant-role client root");
      assertRefused("[client]", promotion::run);
      assertTrue(app.commit(write).isPresent());

      // Now only a client that logs in as root can have written the keys.
      first.ctl("--user=root:secret user delete client");
      first.ctl("--user=root:secret role revoke-permission app b/ --prefix");
      assertRefused("--accept unfenced-primary", promotion::run);

      first.ctl("--user=root:secret role grant-permission app readwrite b/ --prefix");
      first.ctl("--user=root:secret user add client:secret");
      first.ctl("--user=root:secret user grant-role client root");
      accepted.add(Promotion.Risk.UNFENCED_PRIMARY);
      promotion.run();
      assertRefused("permission denied", () -> app.commit(write));
    }
  }

  /** Runs a promotion, and relays the primary's changes only after the promotion has fenced it. */
  private static void relayOnceFenced(TwoClusters both, Sharing primary, Promotion promotion)
      throws Exception {
    TwoClusters.runWhile(
        promotion,
        () -> {
          if (new WriteFence(primary).isRaised()) {
            both.exchange();
          }
        });
  }

  /** Each member raises its own alarm, and a promotion clears only that of the member it uses. */
  @ParameterizedTest
  @ValueSource(strings = {"--backend-batch-limit=1", "--backend-batch-interval=1h"})
  void aNodeThatMayNotCompactStopsAReplayBeforeTheAlarm(String timing) throws Exception {
    List<String> small = List.of("--bcrypt-cost=4", timing, "--quota-backend-bytes=" + (32 << 20));
    try (EtcdMember first = EtcdMember.start(primaryFolder);
        EtcdMember second =
            EtcdMember.start(EtcdMember.program(), copyFolder, URL_TEMPLATE, small);
        ClusterFixture primary = new ClusterFixture(first, 1, 2, primaryFolder.resolve("node"));
        ClusterFixture copy = new ClusterFixture(second, 2, 1, copyFolder.resolve("node"));
        EtcdLedger root = new EtcdLedger(urlAsUser("root", second))) {
      TwoClusters both = new TwoClusters() {};
      both.one = primary;
      both.two = copy;
      both.start("a/", "b/");
      enableAuthentication(second);
      for (int i = 0; i < 170; i++) {
        primary.put("a/" + i, "x".repeat(100_000));
      }
      primary.compact();

      assertRefused("the copy is full", both::exchange);

      assertTrue(copy.sharing.state().applied().staging().isComplete());
      assertEquals(List.of(), root.member().status().alarms());
      assertTrue(
          TwoClusters.promoteAtAnyRisk(
                  new Sharing(root, copy.ledgerClient, primary.ledgerClient.rsm()))
              .isWhole());
      assertEquals(100_000, copy.get("b/99").value().size());
    }
  }

  /**
   * Mirrors keys and promotes the copy. Returns the etcd version that the copy reports to its node.
   */
  private String mirrorAndPromote(String program) throws Exception {
    try (EtcdMember first = EtcdMember.start(program, primaryFolder, URL_TEMPLATE, OPTIONS);
        EtcdMember second = EtcdMember.start(program, copyFolder, URL_TEMPLATE, OPTIONS);
        ClusterFixture primary = new ClusterFixture(first, 1, 2, primaryFolder.resolve("node"));
        ClusterFixture copy = new ClusterFixture(second, 2, 1, copyFolder.resolve("node"));
        EtcdLedger root = new EtcdLedger(urlAsUser("root", second));
        EtcdClient app = new EtcdClient(urlAsUser("app", second))) {
      TwoClusters both = new TwoClusters() {};
      both.one = primary;
      both.two = copy;
      Sharing copyAsRoot = new Sharing(root, copy.ledgerClient, primary.ledgerClient.rsm());
      Transaction write = new Transaction().put(Key.of("b/own"), "x");

      assertRefused("--unfenced", () -> start(primary, copyAsRoot));
      enableAuthentication(second);
      assertRefused("role root", () -> start(primary, copy.sharing));
      primary.put("a/before", "1");
      assertEquals(Optional.of(List.of("app")), start(primary, copyAsRoot));
      both.settle();
      primary.put("a/after", "2");
      both.settle();
      assertEquals(Map.of("before", "1", "after", "2"), copy.keys("b/"));
      assertEquals("2", app.get(Key.of("b/after")).orElseThrow().text());
      assertRefused("permission denied", () -> app.commit(write));

      EtcdStatus status = copy.etcd.status();
      assertEquals(QUOTA_BYTES, status.quotaBytes());
      assertEquals(root.member().status().memberId(), status.memberId());
      assertEquals(copy.etcd.read().revision(), status.revision());
      assertTrue(status.inUseBytes() > 0 && status.dbBytes() >= status.inUseBytes());

      assertRefused("role root", () -> TwoClusters.promoteAtAnyRisk(copy.sharing));
      TwoClusters.promoteAtAnyRisk(copyAsRoot);
      assertTrue(app.commit(write).isPresent());
      return status.version();
    }
  }

  private static Optional<List<String>> start(ClusterFixture primary, Sharing copy)
      throws IOException {
    return Mirror.start(primary.sharing, copy, SHARES, true, false);
  }

  private static void enableAuthentication(EtcdMember member) throws Exception {
    for (Map.Entry<String, String> user :
        Map.of("root", "root", "node", "mallard", "app", "app").entrySet()) {
      member.ctl("role add " + user.getValue());
      member.ctl("user add " + user.getKey() + ":secret");
      member.ctl("user grant-role " + user.getKey() + " " + user.getValue());
    }
    // The double space in the next command passes an empty prefix, which covers all keys.
    member.ctl("role grant-permission mallard readwrite  --prefix");
    member.ctl("role grant-permission app readwrite b/ --prefix");
    member.ctl("auth enable");
  }

  private static URI urlAsUser(String user, EtcdMember member) {
    return URI.create(member.url().toString().replace("//node:", "//" + user + ":"));
  }

  private static void assertRefused(String expectedText, Executable call) {
    String message = assertThrows(IOException.class, call).getMessage();
    assertTrue(message.contains(expectedText), message);
  }
}
