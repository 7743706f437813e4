package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.routine.PriceVote.Kind;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import dev.mallard.operations.family.model.price.PriceCouncil.Proposal;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests a validator's votes on changing a message price of 100 gwei, which the Outbox allows to
 * rise to 1000 gwei.
 */
final class PriceVoteTest {
  private static final long GAS = 600_000;
  private static final Instant SET_AT = Instant.parse("2030-01-01T00:00:00Z");
  static final Instant NOW = SET_AT.plus(Duration.ofDays(2));

  static Price price(long gwei) {
    return new Price(BigInteger.valueOf(gwei * 1_000_000_000), GAS);
  }

  static PriceTerms terms(long gwei) {
    PriceBounds bounds =
        new PriceBounds(new PriceRange(price(100)), SET_AT, Optional.of(Instant.EPOCH));
    return new PriceTerms(
        1,
        NOW,
        price(gwei),
        bounds,
        PriceSchedule.Stage.STARTED,
        GAS,
        1,
        FeeShare.MOST,
        true,
        List.of());
  }

  private static Proposal other(long id, long gwei) {
    return new Proposal(id, price(gwei), Optional.empty(), false);
  }

  private static Proposal backed(long id, long gwei) {
    return new Proposal(id, price(gwei), Optional.empty(), true);
  }

  private static PriceVote.Action next(long target, Proposal... open) {
    return PriceVote.next(terms(100), List.of(open), Optional.of(price(target)), NOW);
  }

  private static void expect(Kind kind, long proposal, PriceVote.Action action) {
    assertEquals(List.of(kind, proposal), List.of(action.kind(), action.proposal()));
  }

  @Test
  void itProposesOneStepInsideTheRange() {
    assertEquals(new PriceVote.Action(Kind.PROPOSE, 0, price(200)), next(5_000));
    assertEquals(new PriceVote.Action(Kind.PROPOSE, 0, price(50)), next(1));
    expect(Kind.NONE, 0, next(108));
    Optional<Price> high = Optional.of(price(5_000));
    assertEquals(price(1_000), PriceVote.next(terms(800), List.of(), high, NOW).price());
    expect(Kind.NONE, 0, PriceVote.next(terms(1_000), List.of(), high, NOW));
    assertTrue(PriceVote.isAtEdge(terms(1_000), high.get()));
  }

  @Test
  void itApprovesOnlyWhatIsCloseToItsOwnStep() {
    expect(Kind.APPROVE, 2, next(150, other(1, 170), other(2, 160), other(3, 150)));
    expect(Kind.PROPOSE, 0, next(500, other(1, 201)));
    expect(Kind.PROPOSE, 0, next(112, other(1, 102)));
    expect(Kind.NONE, 0, next(104, other(1, 112)));
    Price moreGas = new Price(price(150).weiPerGas(), GAS * 5 / 4);
    expect(Kind.PROPOSE, 0, next(150, new Proposal(1, moreGas, Optional.empty(), false)));
  }

  @Test
  void itBacksOneProposalAndPrefersAnApprovedOneAndThenTheOldest() {
    expect(Kind.REVOKE, 2, next(150, other(1, 145), backed(2, 150)));
    expect(Kind.REVOKE, 2, next(150, backed(1, 145), backed(2, 150)));
    Proposal approved = new Proposal(2, price(150), Optional.of(NOW.plusSeconds(1)), true);
    expect(Kind.NONE, 2, next(150, other(1, 145), approved));
  }

  @Test
  void itLeavesAProposalThatOthersCanNoLongerJoin() {
    expect(Kind.PROPOSE, 0, next(150, other(1, 130)));
    expect(Kind.REVOKE, 1, next(150, backed(1, 130), other(2, 150)));
    Proposal approved = new Proposal(1, price(130), Optional.of(NOW.plusSeconds(1)), true);
    expect(Kind.NONE, 1, next(150, approved, other(2, 150)));
  }

  @Test
  void itRevokesAStaleApproval() {
    expect(Kind.NONE, 1, next(150, backed(1, 175)));
    expect(Kind.REVOKE, 1, next(150, backed(1, 190)));
    expect(Kind.REVOKE, 1, next(100, backed(1, 115)));
    expect(Kind.REVOKE, 1, next(94, backed(1, 111)));
    List<Proposal> ready = List.of(new Proposal(1, price(150), Optional.of(NOW), true));
    expect(Kind.REVOKE, 1, PriceVote.next(terms(100), ready, Optional.empty(), NOW));
  }

  @Test
  void itExecutesOnceTheCouncilAndTheOutboxAllowIt() {
    Proposal ready = new Proposal(1, price(150), Optional.of(SET_AT), true);
    expect(Kind.EXECUTE, 1, next(150, ready));
    Instant early = SET_AT.plus(Duration.ofHours(23));
    expect(
        Kind.NONE, 1, PriceVote.next(terms(100), List.of(ready), Optional.of(price(150)), early));
  }

  @Test
  void anOperatorsMoveOfTheRangeStaysAndIsNeverJoined() {
    Optional<Price> high = Optional.of(price(5_000));
    expect(Kind.NONE, 1, PriceVote.next(terms(900), List.of(backed(1, 1_050)), high, NOW));
    expect(Kind.PROPOSE, 0, PriceVote.next(terms(900), List.of(other(1, 1_050)), high, NOW));
  }

  @Test
  void validatorsThatProposedAtOnceConvergeOnOneProposal() {
    List<Long> targets = List.of(150L, 145L, 157L, 152L);
    List<Set<Long>> votes = new ArrayList<>();
    LongStream.range(0, 4).forEach(i -> votes.add(new HashSet<>(Set.of(i + 1))));
    for (int step = 0; step < 12; step++) {
      Set<Long> own = votes.get(step % 4);
      Proposal[] open =
          LongStream.rangeClosed(1, 4)
              .mapToObj(id ->
                  new Proposal(
                      id, price(targets.get((int) id - 1)), Optional.empty(), own.contains(id)))
              .toArray(Proposal[]::new);
      PriceVote.Action action = next(targets.get(step % 4), open);
      assertNotEquals(Kind.PROPOSE, action.kind());
      if (action.kind() == Kind.APPROVE) {
        own.add(action.proposal());
      } else if (action.kind() == Kind.REVOKE) {
        own.remove(action.proposal());
      }
    }
    assertEquals(Collections.nCopies(4, Set.of(1L)), votes);
  }
}
