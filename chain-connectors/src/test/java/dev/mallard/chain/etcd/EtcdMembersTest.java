package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how nodes register themselves and their block format in the cluster. */
@Tag("system")
final class EtcdMembersTest {
  private static final BridgeAddress NODE = new RsmId(7).asAddress();
  private static final Endpoint ENDPOINT = new Endpoint("127.0.0.1", 1);

  @Test
  void aClusterIsUpgradedWhileNoOlderNodeIsRegistered(@TempDir Path folder) throws Exception {
    try (EtcdMember member = EtcdMember.start(folder);
        EtcdLedger ledger = new EtcdLedger(member.url())) {
      EtcdClient etcd = ledger.member();
      EtcdMembers members =
          new EtcdMembers(ledger, new LedgerDesk(new RsmId(1), ledger, Instant::now));
      assertFalse(members.isRegistered(NODE));
      assertFalse(members.isUpgraded());
      members.register(NODE, ENDPOINT);
      assertTrue(members.isRegistered(NODE));
      assertTrue(members.isUpgraded());

      Key own = Key.of("mallard/members/" + Long.toHexString(etcd.status().memberId()));
      etcd.commit(new Transaction().put(own, etcd.get(own).orElseThrow().value()));
      assertFalse(members.isUpgraded(), "an older node has started in its place");
      members.register(NODE, ENDPOINT);
      assertTrue(members.isUpgraded());

      Key[] removed = {Key.of("mallard/members/1"), Key.of("mallard/formats/1")};
      etcd.commit(new Transaction().put(removed[1], "2"));
      etcd.commit(new Transaction().put(removed[0], new RsmId(8).asAddress().toHex() + "@host:1"));
      assertFalse(members.isUpgraded());
      members.follow();
      assertEquals(0, etcd.read(removed).count());
      assertTrue(members.isUpgraded());
    }
  }
}
