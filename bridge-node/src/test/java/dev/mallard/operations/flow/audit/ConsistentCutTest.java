package dev.mallard.operations.flow.audit;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.operations.family.Snapshot;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the choice of blocks with an RPC that balances its load over nodes of which one lags. */
final class ConsistentCutTest {
  private final FakeSnapshot stale = new FakeSnapshot(1, 2);
  private final FakeSnapshot current = new FakeSnapshot(1, 2);
  private final FakeSnapshot remote = new FakeSnapshot(2, 1);

  @BeforeEach
  void deliver() {
    current.transfer(3);
    remote.accepted = current.sent();
  }

  @Test
  void aSnapshotThatLacksAnEntryWhichWasSeenIsTakenAgain() throws IOException {
    Snapshot source = roundRobin(stale, current, stale, current, current);
    assertSame(current, ConsistentCut.of(source, remote).first());
  }

  @Test
  void thereIsNoVerdictIfEverySnapshotLacksIt() {
    assertThrows(IOException.class, () -> ConsistentCut.of(roundRobin(stale, current), remote));
  }

  /** Answers each read from the next node. */
  private static Snapshot roundRobin(FakeSnapshot... nodes) {
    AtomicInteger reads = new AtomicInteger();
    for (FakeSnapshot node : nodes) {
      node.newest = () -> nodes[reads.getAndIncrement() % nodes.length];
    }
    return nodes[0].advance();
  }
}
