package dev.mallard.node.monitors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

final class GovernanceWatchTest {
  private static final Notice WEAK = notice(Kind.WEAKNESS, "version 1 is weak");
  private static final Notice REPLACEMENT = notice(Kind.REPLACEMENT, "a set will be replaced");

  private final List<String> logged = new ArrayList<>();
  private GovernanceStatus status = GovernanceStatus.unread(new RsmId(7));

  private static Notice notice(Kind kind, String text) {
    return new Notice(kind, Optional.empty(), Optional.empty(), text);
  }

  private NodeStatus.Health poll(Notice... notices) {
    return poll(() -> new Governance(ContractsVersion.CURRENT.toString(), List.of(notices)));
  }

  private NodeStatus.Health poll(ReadLimit.Read<Governance> reading) {
    status = GovernanceWatch.poll(status, reading, logged::add);
    return GovernanceWatch.health(status);
  }

  @Test
  void aNoticeShowsInHealthWithoutFailingItAndIsLoggedOnce() {
    assertEquals(HealthCode.GOVERNANCE.of(new RsmId(7)).passing("nothing is pending"), poll());
    poll(WEAK);
    poll(WEAK);
    NodeStatus.Health health = poll(REPLACEMENT, WEAK);
    assertTrue(health.ok() && health.isNotice());
    assertEquals("a set will be replaced | version 1 is weak", health.detail());
    assertEquals(List.of("chain 7: version 1 is weak", "chain 7: a set will be replaced"), logged);
  }

  @Test
  void aFailedPollKeepsTheLastNoticesAndShowsTheError() {
    poll(REPLACEMENT);
    NodeStatus.Health health =
        poll(() -> {
          throw new IOException("connection refused");
        });
    assertTrue(health.ok());
    assertFalse(status.isCurrent());
    assertEquals(
        "a set will be replaced | the last poll failed: connection refused", health.detail());
    poll(REPLACEMENT);
    assertTrue(status.isCurrent());
    assertEquals(1, logged.size());
  }

  @Test
  void onlyAChainWithAnExecutableProposalIsPolledAtEveryTick() {
    List<Integer> reads = new ArrayList<>();
    List<Instant> readyAt = List.of(Instant.EPOCH, Instant.now().plus(Duration.ofDays(1)));
    SequencedMap<RsmId, ReadLimit.Read<Governance>> sources = new LinkedHashMap<>();
    for (int chain : List.of(0, 1)) {
      Notice proposal =
          new Notice(Kind.PROPOSAL, Optional.empty(), Optional.of(readyAt.get(chain)), "1");
      sources.put(
          new RsmId(chain + 1),
          () -> {
            reads.add(chain);
            boolean isExecuted = reads.size() > 2;
            return new Governance("2.2", isExecuted ? List.of() : List.of(proposal));
          });
    }
    GovernanceWatch watch = new GovernanceWatch(sources);
    for (int tick = 0; tick <= 6; tick++) {
      watch.tick(() -> {});
    }
    assertEquals(List.of(0, 1, 0, 0, 1), reads);
  }

  @Test
  void noticesAboutAPriceGetACheckForTheirStream() {
    Optional<RsmId> remote = Optional.of(new RsmId(9));
    NodeStatus.Health governance =
        poll(
            new Notice(Kind.PRICE_RANGE, remote, Optional.empty(), "it moved"),
            new Notice(Kind.MESSAGE_GAS, remote, Optional.empty(), "too much gas"));
    assertFalse(governance.isNotice());
    NodeStatus.Health price = GovernanceWatch.priceHealth(status).getFirst();
    assertTrue(price.ok() && price.isNotice());
    assertEquals("price 7-9: it moved | too much gas", price.component() + ": " + price.detail());
    poll(WEAK);
    assertEquals(List.of(), GovernanceWatch.priceHealth(status));
  }

  @Test
  void healthNamesOnlyTheNewestOfManyProposals() {
    NodeStatus.Health health =
        poll(notice(Kind.PROPOSAL, "3"), notice(Kind.PROPOSAL, "2"), notice(Kind.PROPOSAL, "1"));
    assertEquals("3 | /v1/governance lists more proposals", health.detail());
  }
}
