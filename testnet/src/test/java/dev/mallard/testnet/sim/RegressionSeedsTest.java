package dev.mallard.testnet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.PlanGenerator;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Regression tests that replay randomly generated simulation plans which exposed a bug. */
@Tag("compute")
class RegressionSeedsTest {
  /**
   * In this plan, the next replica takes over the deliveries before a bundle can reach the replica
   * whose turn it is. Both then pay to submit the bundle, which is not a violation because the
   * takeover timeout is configured too short.
   */
  @Test
  @Tag("DLV-2")
  void aTakeoverThatDoesNotWaitForABroadcastMayPayTwice() {
    SimPlan plan = PlanFileTest.plan("early-takeover.json");
    assertFalse(plan.isTakeoverTimeoutSafe(0));
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * A replica never receives a bundle that the Inbox has already executed, and submits the bundles
   * after it. After a restart, it must not submit them again, although the executed bundle is still
   * missing on its disk.
   */
  @Test
  @Tag("DLV-2")
  void bundlesSubmittedBeyondAGapAreNotResubmittedAfterARestart() {
    SimPlan plan = PlanFileTest.plan("closed-gap.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * A replica is still verifying a bundle that its peers already hold when the next bundle arrives.
   * It must not drop that next bundle for lack of capacity.
   */
  @Test
  @Tag("LOSS-1")
  void aSlightlyLaggingReplicaStillAcceptsTheNextBundle() {
    SimPlan plan = PlanFileTest.plan("a-moment-behind.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * In this plan, a single destination replica's ack forms a quack. Bundles that wait in a short
   * send queue are therefore quacked long before the others. Under overload, that must not make the
   * others appear lost.
   */
  @Test
  @Tag("FLOW-3")
  void aQuackFromOneReplicaDoesNotOvertakeQueuedBundles() {
    SimPlan plan = PlanFileTest.plan("quack-of-one.json");

    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  @Test
  @Tag("FLOW-3")
  void aBundleThatIsCertifiedDuringAHaltWaitsFromThen() {
    SimPlan plan = PlanFileTest.plan("certified-while-halted.json");

    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  @Test
  void aNegativeSeedRuns() {
    assertEquals(
        Optional.empty(), Simulation.run(PlanGenerator.draw(-3), Mutant.NONE, false).violation());
  }

  /**
   * After a validator set change, the replicas that built a lost bundle must still resend it. In
   * this plan, some replicas have not read the change yet because their send window is full. If the
   * rest scheduled resends by the new set alone, each group would wait for the other to resend.
   */
  @Test
  @Tag("EPOCH-3")
  void aBundlesBuildersStillResendItAfterAValidatorSetChange() {
    SimPlan plan = PlanFileTest.plan("builders-resend.json");
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * In each plan, a validator exits while bundles are pending. It must not keep sending forever for
   * lack of acks, and the bundles must arrive even if only that validator holds a bundle or its
   * certificate.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "leaver-unacknowledged.json",
        "only-a-leaver-holds.json",
        "left-uncertified.json",
        "left-behind.json"
      })
  @Tag("EPOCH-4")
  void pendingBundlesArriveAfterAValidatorExits(String file) {
    SimPlan plan = PlanFileTest.plan(file);
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
  }

  /**
   * Too few validators of a bundle's epoch remain to certify it, so the current validators must
   * re-sign it.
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
