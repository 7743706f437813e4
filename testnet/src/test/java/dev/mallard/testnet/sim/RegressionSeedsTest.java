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

/**
 * Regression tests that replay the plans of seeds that once failed. Each test describes its
 * failure.
 */
@Tag("compute")
class RegressionSeedsTest {
  /**
   * Two validators paid for one bundle, because the takeover timeout expired before the bundle
   * reached the validator whose turn it was to deliver.
   */
  @Test
  @Tag("DLV-2")
  void aTakeoverThatDoesNotWaitForABroadcastMayPayTwice() {
    SimPlan plan = PlanFileTest.plan("early-takeover.json");
    assertFalse(plan.isTakeoverTimeoutSafe(0));
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * A replica lacked a bundle that the Inbox had already executed, and submitted the bundles after
   * it. Its disk still showed the gap, so it submitted them again after a restart.
   */
  @Test
  @Tag("DLV-2")
  void bundlesSubmittedBeyondAGapAreNotResubmittedAfterARestart() {
    SimPlan plan = PlanFileTest.plan("closed-gap.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * A replica had no capacity for the next bundle while it verified a bundle that its peers already
   * held.
   */
  @Test
  @Tag("LOSS-1")
  void aSlightlyLaggingReplicaStillAcceptsTheNextBundle() {
    SimPlan plan = PlanFileTest.plan("a-moment-behind.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * Replicas with a full window had not yet read the validator set change. The replicas that had
   * read it scheduled resends by the new set alone, so each group left the resend to the other.
   */
  @Test
  @Tag("EPOCH-3")
  void aBundlesBuildersStillResendItAfterAValidatorSetChange() {
    SimPlan plan = PlanFileTest.plan("builders-resend.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * An exited validator kept sending forever, or was the only holder of a bundle or of its
   * certificate.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {"leaver-unacknowledged.json", "only-a-leaver-holds.json", "left-uncertified.json"})
  @Tag("EPOCH-4")
  void pendingBundlesArriveAfterAValidatorExits(String file) {
    SimPlan plan = PlanFileTest.plan(file);
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * Too few of the validators that built a bundle remained to certify it, so the current validators
   * must re-sign it.
   */
  @Test
  @Tag("EPOCH-8")
  void bundlesLeftUncertifiedByFormerValidatorsArrive() {
    SimPlan plan = PlanFileTest.plan("formers-gone.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
    Mutant dropsRenewals =
        new Mutant() {
          @Override
          public @Nullable PeerMessage arrival(SimReplica to, int from, PeerMessage message) {
            return to.isLocal(from) && isRenewal(to, message) ? null : message;
          }
        };
    assertTrue(Simulation.run(plan, dropsRenewals, false).violation().isPresent());
  }

  private static boolean isRenewal(SimReplica to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AttestationMessage attestation)) {
      return false;
    }
    Attestation statement = attestation.signed().attestation();
    Attestation first = to.pair().bundles(to.side()).attestation(statement.sequence());
    return first != null && statement.epoch().compareTo(first.epoch()) > 0;
  }
}
