package dev.mallard.node.status;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the status applies each chain's own certificate threshold. */
final class PeerSideTest {
  @Test
  void aQuackNeedsMoreThanTheStakeThatMayFail() {
    assertFalse(remoteWithConnectedPercent(33).canQuack());
    assertTrue(remoteWithConnectedPercent(34).canQuack());
  }

  private static PeerSide remoteWithConnectedPercent(long percent) {
    return new PeerSide(
        new RsmId(2), /* isLocal= */ false, 3, 1, Stake.of(100), Stake.of(percent), Stake.of(67));
  }

  @Test
  void aMajorityCanCertifyIfOnlyCrashesAreTolerated() {
    assertTrue(canCertify(Tables.cft(1, 1, 1, 1), 2));
    assertFalse(canCertify(Tables.cft(1, 1, 1, 1), 1));
  }

  @Test
  void moreThanTwoThirdsAreNeededAgainstByzantineFaults() {
    assertFalse(canCertify(Tables.bft(1, 1, 1, 1), 2));
    assertTrue(canCertify(Tables.bft(1, 1, 1, 1, 1), 3));
    assertTrue(canCertify(Tables.bft(1, 1), 1));
  }

  /**
   * Returns whether validator 0's status shows enough connected stake for a certificate while only
   * the first {@code up} validators are running.
   */
  private static boolean canCertify(StakeTable table, int up) {
    List<NodeView.Peer> peers = new ArrayList<>();
    for (int i = 1; i < table.size(); i++) {
      PeerStatus status =
          new PeerStatus(table.replica(i), "", i < up, 0, 0, 0, Map.of(), List.of(), "", "", 0);
      peers.add(NodeView.Peer.of(status, table, i));
    }
    NodeStatus.Identity self =
        new NodeStatus.Identity(
            table.rsm(), 0, BridgeAddress.ZERO, table.stakeOf(0), table.total(), table.epoch());
    return PeerSide.of(self, peers).getFirst().hasQuorum();
  }
}
