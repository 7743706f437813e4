package dev.mallard.picsou.internal.net.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.NetworkFixture;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PeerTableTest {
  private final PeerTable peers = new PeerTable();

  /**
   * A departed validator must not count as current, because former validators get a lower rate
   * limit: together they share the limit of one validator.
   */
  @Test
  @Tag("G-4")
  void aDepartedValidatorIsNotCurrent() {
    StakeTable before = NetworkFixture.validatorSet(2, IntStream.of(1, 2, 3));
    ReplicaId leaver = before.replica(2);
    peers.onTable(before);
    assertTrue(peers.isCurrentValidator(leaver));

    peers.onTable(NetworkFixture.validatorSet(3, IntStream.of(1, 2)));
    peers.onTable(before); // A restarting node adds old sets again.
    assertFalse(peers.isCurrentValidator(leaver));
    assertTrue(peers.isCurrentValidator(before.replica(0)));
    assertEquals(2, peers.currentValidatorCount());
  }
}
