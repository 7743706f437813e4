package dev.mallard.family.audit;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import dev.mallard.family.Deployment;
import java.io.IOException;
import java.util.List;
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
    AuditedChain source = new RoundRobin(stale, current, stale, current, current);
    assertSame(current, ConsistentCut.of(source, new RoundRobin(remote)).first());
  }

  @Test
  void thereIsNoVerdictIfEverySnapshotLacksIt() {
    assertThrows(
        IOException.class,
        () -> ConsistentCut.of(new RoundRobin(stale, current), new RoundRobin(remote)));
  }

  /** Answers each read from the next node. */
  private static final class RoundRobin implements AuditedChain {
    private final List<FakeSnapshot> nodes;
    private int reads;

    RoundRobin(FakeSnapshot... nodes) {
      this.nodes = List.of(nodes);
    }

    @Override
    public Snapshot snapshot() {
      return nodes.get(reads++ % nodes.size());
    }

    @Override
    public StreamState streams() {
      return snapshot().streams();
    }

    @Override
    public Deployment view() {
      return fail("a cut depends only on the streams");
    }

    @Override
    public void prepare() {}

    @Override
    public boolean isCanonical() {
      return true;
    }

    @Override
    public void close() {}
  }
}
