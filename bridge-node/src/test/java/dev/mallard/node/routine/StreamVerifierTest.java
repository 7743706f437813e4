package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.api.FakeNodeView;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which signs of a forged entry stop a node from releasing a stream's delayed payouts. */
final class StreamVerifierTest {
  private final NodeStatus healthy = new FakeNodeView().status();
  private final StreamId incoming = healthy.destinations().getFirst().stream();

  private boolean objects(List<NodeStatus.Health> health, Governance.Notice... notices) {
    NodeStatus status =
        new NodeStatus(
            healthy.identity(),
            "",
            0,
            healthy.chain(),
            healthy.sources(),
            healthy.destinations(),
            health);
    GovernanceStatus read =
        new GovernanceStatus(
            incoming.destination(), Optional.of(new Governance("2.2", List.of(notices))), 1, "");
    return StreamVerifier.forgerySign(incoming, status, List.of(read)).isPresent();
  }

  private static Governance.Notice notice(Governance.Kind kind, RsmId remote) {
    return new Governance.Notice(kind, Optional.of(remote), Optional.empty(), "notice");
  }

  @Test
  void aForgeryOrHaltInEitherDirectionCounts() {
    assertFalse(objects(List.of()));
    StreamId other = new StreamId(new RsmId(99), incoming.destination());
    for (HealthCode code : List.of(HealthCode.FORGERY, HealthCode.STREAM_HALTED)) {
      assertTrue(objects(List.of(code.of(incoming).failing("", ""))));
      assertTrue(objects(List.of(code.of(incoming.reverse()).failing("", ""))));
      assertFalse(objects(List.of(code.of(other).failing("", ""))));
    }
  }

  @Test
  void aRecoveryOfThatConnectionCounts() {
    assertTrue(objects(List.of(), notice(Governance.Kind.REWIND, incoming.source())));
    assertTrue(objects(List.of(), notice(Governance.Kind.REPLACEMENT, incoming.source())));
    assertFalse(objects(List.of(), notice(Governance.Kind.REPLACEMENT, new RsmId(99))));
    assertFalse(objects(List.of(), notice(Governance.Kind.PRICE_RANGE, incoming.source())));
  }

  @Test
  void governanceThatCanNoLongerBeReadCounts() {
    Optional<Governance> old = Optional.of(new Governance("2.2", List.of()));
    GovernanceStatus stale = new GovernanceStatus(incoming.destination(), old, 1, "timeout");
    assertTrue(StreamVerifier.forgerySign(incoming, healthy, List.of(stale)).isPresent());
  }

  @Test
  void unreadGovernanceCounts() {
    List<GovernanceStatus> unread = List.of(GovernanceStatus.unread(incoming.destination()));
    assertTrue(StreamVerifier.forgerySign(incoming, healthy, unread).isPresent());
  }
}
