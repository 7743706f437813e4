package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.spi.Notation;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteInboxCheckTest {
  private static final RsmId REMOTE = Blocks.STREAM.destination();
  private static final StakeTable TABLE =
      new StakeTable(
          REMOTE,
          Epoch.FIRST,
          List.of(validator(0), validator(1), validator(2), validator(3)),
          FaultModel.bft(Stake.of(40)));

  private static Validator validator(int index) {
    return new Validator(index, address(100 + index), Stake.of(10));
  }

  private static BridgeAddress address(int number) {
    return BridgeAddress.fromHex(String.format(java.util.Locale.ROOT, "0x%040x", number));
  }

  /**
   * Returns the failed health check, if any, when the peers claim to sign for the given Inbox
   * addresses.
   */
  private static Optional<NodeStatus.Health> problem(int... inboxes) {
    List<PeerStatus> peers = new ArrayList<>();
    for (int inbox : inboxes) {
      peers.add(
          new PeerStatus(
              TABLE.replica(peers.size()),
              "127.0.0.1:7000",
              false,
              0,
              0,
              0,
              Map.of(),
              List.of(
                  new SigningDomain(Blocks.STREAM.source(), address(9)),
                  new SigningDomain(REMOTE, address(inbox))),
              "refused",
              "",
              0));
    }
    return RemoteInboxCheck.problem(
        new SigningDomain(REMOTE, address(1)), TABLE, peers, Notation.HEX);
  }

  @Test
  void moreThanTheByzantineStakeRevealsTheCorrectInbox() {
    NodeStatus.Health check = problem(1, 2, 2, 1).orElseThrow();
    assertFalse(check.ok());
    assertEquals("remote.inbox of " + REMOTE, check.component());
    assertTrue(check.detail().startsWith(address(1).toHex()), check.detail());
    assertTrue(check.remedy().contains(address(2).toHex()), check.remedy());
  }

  @Test
  void aSingleByzantinePeerIsIgnored() {
    assertEquals(Optional.empty(), problem());
    assertEquals(Optional.empty(), problem(1, 1, 1, 1));
    assertEquals(Optional.empty(), problem(2, 1, 1, 1));
    assertEquals(Optional.empty(), problem(2, 3, 1, 1));
  }
}
