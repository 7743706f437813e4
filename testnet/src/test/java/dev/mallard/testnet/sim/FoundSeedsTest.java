package dev.mallard.testnet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.c3b.stream.Attestation;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.wire.PeerMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans of seeds that once failed, each with what was wrong. */
@Tag("compute")
class FoundSeedsTest {
  /** Two paid for one bundle: T blocks were over before the one whose turn it was held it. */
  @Test
  @Tag("DLV-2")
  void aTakeoverThatDoesNotWaitForABroadcastMayPayTwice() {
    SimPlan plan = PlanFileTest.plan("early-takeover.json");
    assertFalse(plan.isTakeoverTimeoutSafe(0));
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /** The Inbox had closed a gap, what lay beyond was sent, and the disk knew of the gap only. */
  @Test
  @Tag("DLV-2")
  void whatWasSentBeyondAGapIsLeftAloneAfterARestartToo() {
    SimPlan plan = PlanFileTest.plan("closed-gap.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /** It had no room for the next bundle while it verified the one that the others held already. */
  @Test
  @Tag("LOSS-1")
  void whoIsAMomentBehindTheOthersStillTakesTheNextBundle() {
    SimPlan plan = PlanFileTest.plan("a-moment-behind.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * Whose window was full had not read yet that others validate now. When who knew it went by the
   * new table alone, each left the resending to the others.
   */
  @Test
  @Tag("EPOCH-3")
  void whoBuiltABundleResendsItTooThoughOthersValidateNow() {
    SimPlan plan = PlanFileTest.plan("builders-resend.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * Who left sent on for ever, or was the only one who held a bundle, or who had its certificate.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {"leaver-unacknowledged.json", "only-a-leaver-holds.json", "left-uncertified.json"})
  @Tag("EPOCH-4")
  void whatIsLeftWhenAValidatorLeavesArrives(String file) {
    SimPlan plan = PlanFileTest.plan(file);
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /** Too few were left of those who had built it: whoever validates now says the same. */
  @Test
  @Tag("EPOCH-8")
  void whatFormerValidatorsLeftUncertifiedArrives() {
    SimPlan plan = PlanFileTest.plan("formers-gone.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
    Mutant deaf =
        new Mutant() {
          @Override
          public @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
            return to.isLocal(from) && isRenewal(to, message) ? null : message;
          }
        };
    assertTrue(Simulation.run(plan, deaf, false).violation().isPresent());
  }

  private static boolean isRenewal(SimReplica to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AttestationMessage attestation)) {
      return false;
    }
    Attestation said = attestation.signed().attestation();
    Attestation first = to.pair().bundles(to.side()).attestation(said.sequence());
    return first != null && said.epoch().compareTo(first.epoch()) > 0;
  }
}
