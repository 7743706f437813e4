package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.fixture.Seeds;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes seeded random steps on algod and anvil, and audits after each. {@code -Dmallard.seed}
 * selects another walk.
 */
@Tag("clients")
final class AlgorandAuditWalkTest extends AlgorandAuditTestBase {
  private static final long SEED = Seeds.one(1);
  private static final int STEPS = 80;

  /**
   * The number of times that the test runs the claims. A cancelled refund needs a claim on each
   * chain, and its payout may then still wait to be released.
   */
  private static final int CLAIM_ROUNDS = 4;

  private final Random random = new Random(SEED);
  private final List<OutboxEntry> pending = new ArrayList<>();

  private enum Step {
    TO_EVM,
    TO_ALGORAND,
    DELIVER,
    EXECUTE,
    GIVE_UP,
    LIMIT,
    CANCEL,
    CLAIM
  }

  @Test
  void escrowEqualsSupplyPlusFlightAfterEveryStep() throws IOException {
    Set<InFlight> seen = EnumSet.noneOf(InFlight.class);
    limit(ALGO, true);
    limit(ETHER, true);
    for (int number = 0; number < STEPS; number++) {
      Step step = Step.values()[random.nextInt(Step.values().length)];
      take(step, random.nextBoolean() ? ALGO : ETHER);
      seen.addAll(check("seed " + SEED + ", step " + number + ", " + step));
    }
    assertEquals(EnumSet.allOf(InFlight.class), seen, "the states that the walk has reached");

    limit(ALGO, false);
    limit(ETHER, false);
    for (OutboxEntry entry : pending) {
      bridge.execute(entry);
    }
    for (int round = 0; round < CLAIM_ROUNDS; round++) {
      deliverAll();
      claim();
      check("claim " + round);
    }
    assertEquals(Set.of(), check("at the end"));
  }

  private void take(Step step, Origin token) throws IOException {
    Fate fate = random.nextBoolean() ? Fate.ARRIVES : Fate.FAILS;
    switch (step) {
      case TO_EVM -> toEvm(token, random.nextInt(1, 10), fate);
      case TO_ALGORAND -> toAlgorand(token, random.nextInt(1, 10), fate);
      case DELIVER -> bridge.deliverToEvm();
      case EXECUTE, GIVE_UP -> settleSome(step);
      case LIMIT -> limit(token, random.nextInt(3) != 0);
      case CANCEL -> cancel();
      case CLAIM -> claim();
    }
  }

  /**
   * Executes about two thirds of the entries that are pending on Algorand, in random order. For
   * {@code GIVE_UP}, it lets their time for execution pass and gives them up instead.
   */
  private void settleSome(Step how) throws IOException {
    pending.addAll(acceptAll());
    Collections.shuffle(pending, random);
    bridge.passRounds(how == Step.GIVE_UP ? ManualBridge.WINDOW_ROUNDS + 2 : 0);
    for (int left = pending.size() / 3; pending.size() > left; ) {
      if (how == Step.GIVE_UP) {
        bridge.giveUp(pending.removeLast());
      } else {
        bridge.execute(pending.removeLast());
      }
    }
  }

  private void limit(Origin token, boolean isLimited) throws IOException {
    tokens.limitOnAlgorand(token, isLimited);
    tokens.limitOnEvm(onEvm(token), isLimited);
  }

  private void cancel() throws IOException {
    cancelOnAlgorand();
    tokens.asEvmAdmin(
        tokens.contract.cancelRange(
            ManualTokens.REMOTE, BigInteger.ONE, callView(tokens.contract.delayedCount())));
  }

  private void claim() throws IOException {
    cli.run("claim" + cli.keyOptions(1)).succeeds();
  }

  /**
   * Audits, compares the supplies with the only holder's balances, and returns what is in flight.
   */
  private Set<InFlight> check(String step) throws IOException {
    AuditReport report = assertSolvent(step);
    BigInteger ether =
        algod.client().holding(user.address(), tokens.wrappedEther).orElseThrow().amount();
    assertEquals(
        ether.multiply(BigInteger.TEN.pow(10)), row(report, ETHER).wrapped().supply(), step);
    assertEquals(
        bridge.evm.chain().balance(tokens.wrappedAlgo, EVM_USER),
        row(report, ALGO).wrapped().supply(),
        step);
    report
        .tokens()
        .forEach(token -> assertEquals(token.origin().owed(), token.origin().balance(), step));
    return Stream.of(InFlight.values())
        .filter(
            kind -> report.tokens().stream().anyMatch(token -> token.inFlight(kind).signum() != 0))
        .collect(Collectors.toSet());
  }
}
