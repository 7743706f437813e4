package dev.mallard.node.routine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceCouncil;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a node that votes for a proposed message price in its chain's council, while the proposal
 * still lacks enough approvals.
 */
final class PriceFollowerTest {
  private static final Price WANTED = PriceVoteTest.price(150);
  private static final GasNeeds REPRICED = new GasNeeds(Map.of(), 200_000, 400_000);

  private final Chain chain = new Chain();
  private Instant now = PriceVoteTest.NOW;
  private PriceFollower follower;

  private static final class Chain
      implements PriceFollower.Reader, PriceCouncil.Calls, RoutineWork {
    private final List<Boolean> approvals = new ArrayList<>();
    private Optional<Instant> readyAt = Optional.empty();
    private boolean isMalformed;

    @Override
    public PriceFollower.Ballot ballot() {
      List<PriceCouncil.Proposal> open =
          List.of(new PriceCouncil.Proposal(1, WANTED, readyAt, approvals.isEmpty()));
      return new PriceFollower.Ballot(
          new PriceCouncil(BridgeAddress.ZERO, open, this), PriceVoteTest.terms(100), false);
    }

    @Override
    public Optional<PriceFollower.Costs> costs(Instant time) {
      BigInteger weiPerGas = isMalformed ? new BigInteger("0xzz") : WANTED.weiPerGas();
      return Optional.of(new PriceFollower.Costs(weiPerGas, GasNeeds.DEFAULT, GasNeeds.DEFAULT));
    }

    @Override
    public Bytes propose(Price price) {
      throw new AssertionError();
    }

    @Override
    public Bytes approve(long proposal, boolean agrees) {
      approvals.add(agrees);
      return Bytes.EMPTY;
    }

    @Override
    public Bytes execute(long proposal) {
      throw new AssertionError();
    }

    @Override
    public Payouts payouts(ChainHeads heads) {
      throw new AssertionError();
    }

    @Override
    public Attempt release(DelayedPayout payout, Budget budget) {
      throw new AssertionError();
    }

    @Override
    public Attempt call(BridgeAddress to, Bytes data, long gasMax, Budget budget) {
      return (Sent) () -> Progress.SUCCEEDED;
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) {
    DailyBudget budget =
        new DailyBudget(new RoutineRecords(folder), "price", BigInteger.TEN, () -> now);
    follower = new PriceFollower(new RsmId(2), chain, chain, budget);
  }

  private void run(int polls) {
    for (int i = 0; i < polls; i++) {
      now = now.plus(PriceFollower.INTERVAL);
      follower.poll(Rounds.at(now, new Turn(0, 1)));
    }
  }

  @Test
  void aProposalThatGetsNoQuorumIsReported() {
    run(3);
    assertFalse(follower.report().isBlocked());
    run(3);
    assertTrue(follower.report().isBlocked());
    chain.readyAt = Optional.of(Instant.MAX);
    run(1);
    assertFalse(follower.report().isBlocked());
  }

  @Test
  void malformedDataEndsAnApprovalAsStaleDataDoes() {
    chain.isMalformed = true;
    run(4);
    assertEquals(List.of(), chain.approvals);
    run(2);
    assertEquals(List.of(false), chain.approvals);
  }

  @Test
  void aForkLeadsToAProposalAlthoughGasPricesStay() {
    PriceTerms terms = PriceVoteTest.terms(100);
    Price present = terms.price();
    Price target =
        new PriceFollower.Costs(present.weiPerGas(), REPRICED, GasNeeds.DEFAULT).target(terms);
    assertEquals(
        new PriceVote.Action(
            PriceVote.Kind.PROPOSE,
            0,
            new Price(present.weiPerGas(), present.messageGas() + REPRICED.receiptGas())),
        PriceVote.next(terms, List.of(), Optional.of(target), now));
    assertEquals(
        present.messageGas() + REPRICED.failureGas(),
        new PriceFollower.Costs(present.weiPerGas(), GasNeeds.DEFAULT, REPRICED)
            .target(terms)
            .messageGas());
  }

  @Test
  void onlyAMajorityOfEndpointsDecidesTheCostOfStorage() throws IOException {
    assertEquals(REPRICED, RoutineChains.agreed(List.of(GasNeeds.DEFAULT, REPRICED, REPRICED), 3));
    assertThrows(
        IOException.class, () -> RoutineChains.agreed(List.of(GasNeeds.DEFAULT, REPRICED), 3));
  }

  private static long median(int endpoints, long... prices) throws IOException {
    List<BigInteger> responses = LongStream.of(prices).mapToObj(BigInteger::valueOf).toList();
    return RoutineChains.median(responses, endpoints).longValue();
  }

  @Test
  void aMinorityOfEndpointsCannotSetTheGasPrice() throws IOException {
    assertEquals(100, median(1, 100));
    assertEquals(105, median(2, 105, 100));
    assertEquals(105, median(3, 100, 9_000, 105));
    assertEquals(0, median(3, 0, 0));
    assertThrows(IOException.class, () -> median(2, 100, 9_000));
    assertThrows(IOException.class, () -> median(3, 100, 9_000));
    assertThrows(IOException.class, () -> median(5, 100, 9_000, 9_000));
    assertThrows(IOException.class, () -> median(5, 1, 1, 100));
  }
}
