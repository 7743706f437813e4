package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how pairs of RPC endpoints are assigned to two parallel audits, of which the first is slow
 * and the second has failed.
 */
final class AuditPairsTest extends WatchTestBase {
  private AuditPairs pairs;
  private AuditPairs.Pair slow;
  private AuditPairs.Pair failed;

  private AuditedEndpoint endpoint(String name) throws IOException {
    BridgeAddress any = BridgeAddress.ZERO;
    ChainFile file =
        new ChainFile(
            new RsmId(1), URI.create("http://127.0.0.1:1"), any, any, any, any, 1, List.of());
    return new AuditedEndpoint(context(Runnable::run), null, () -> file, name, () -> true);
  }

  @BeforeEach
  void start() throws IOException {
    pairs =
        new AuditPairs(
            List.of(endpoint("a"), endpoint("b")), List.of(endpoint("c"), endpoint("d")));
    slow = pairs.take(0);
    failed = pairs.take(1);
    pairs.finish(1, failed, /* hasVerdict= */ false);
  }

  @Test
  void theyExchangeEndpointsOnceBothHaveFailed() throws IOException {
    assertThrows(IOException.class, () -> pairs.take(1));
    pairs.finish(0, slow, /* hasVerdict= */ false);
    assertEquals(new AuditPairs.Pair(slow.first(), failed.second()), pairs.take(0));
    assertEquals(new AuditPairs.Pair(failed.first(), slow.second()), pairs.take(1));
  }

  @Test
  void anAuditThatNeverEndsDelaysTheOtherOnlyForSomeTurns() throws IOException {
    for (int turn = 0; turn < AuditPairs.WAITS_MAX; turn++) {
      assertThrows(IOException.class, () -> pairs.take(1));
    }
    assertEquals(failed, pairs.take(1));
  }
}
