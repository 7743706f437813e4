package dev.mallard.operations.evm.runbook;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.EvmPauseSwitch;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.message.EvmDelivery;
import dev.mallard.operations.evm.recovery.Divergence;
import dev.mallard.operations.evm.recovery.FalseCertificates;
import dev.mallard.operations.evm.recovery.ProvokedRefunds;
import dev.mallard.operations.evm.recovery.Rewind;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.operations.family.model.recover.RecoveryStep.Actor;
import dev.mallard.operations.flow.audit.Containment;
import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Plans one account's part in the steps of a recovery on one chain: it makes a call, or proposes,
 * approves or executes it in the council.
 */
public record StepPlanner(WritableChain chain) {
  private static final Encoder PLAIN = (call, arguments, _) -> call.encode(arguments, new byte[0]);

  /** Plans a step that needs only this chain, or returns empty if the account has no part in it. */
  public Optional<Plan> planCall(RecoveryStep step) throws IOException {
    return planCall(step, PLAIN);
  }

  /**
   * Plans the step that prolongs a running pause, if it is due and the account is the
   * administrator. It never proposes or votes in a council, because a single faulty RPC could make
   * it confuse the proposals.
   */
  public Plan planOwnProlongation(RsmId remote) throws IOException {
    if (chain.read(chain.bridgeReader().admin()).equals(wallet().account())) {
      for (RecoveryStep step : Runbook.precautions(SideReader.read(chain, remote))) {
        if (step.isOpen()) {
          return planOwnCall(step, PLAIN);
        }
      }
    }
    return wallet().plan(List.of());
  }

  /**
   * Plans any step of a stream, or returns empty if the account has no part in it.
   *
   * @param nodes the nodes that supply the bundles of a delivery
   */
  public Optional<Plan> plan(
      RecoveryStep step, FactsReader stream, List<? extends BundleSource> nodes)
      throws IOException {
    return switch (step.action()) {
      case SLASH -> Optional.of(FalseCertificates.read(divergence(stream)).planReport(wallet()));
      case UNWIND -> Optional.of(Rewind.planCompletion(divergence(stream), wallet()));
      case DELIVER -> Optional.of(planDelivery(step, stream, nodes));
      case RESUME -> requireContained(planCall(step), stream);
      case REANCHOR, RENEW -> planCall(step, stream.calls()::encode);
      default -> step.call().isEmpty() ? Optional.empty() : planCall(step);
    };
  }

  /**
   * Refuses to resume payouts unless a second, independent check, which lists the payouts again,
   * finds no reason to stay paused after the forgery.
   */
  private static Optional<Plan> requireContained(Optional<Plan> resumption, FactsReader stream)
      throws IOException {
    if (resumption.isPresent()) {
      List<String> reasons = new ArrayList<>();
      reasons.addAll(
          new Containment(stream.to(), stream.from().id(), Optional.of(stream.from()), reasons::add)
              .reasonsToStayPaused(
                  stream.proofs().stream()
                      .map(proof -> "a proof stands in " + proof.file())
                      .toList()));
      if (!reasons.isEmpty()) {
        throw new IOException("the forgery may not be contained: " + String.join("; ", reasons));
      }
    }
    return resumption;
  }

  private Wallet wallet() {
    return chain.wallet();
  }

  private static Divergence divergence(FactsReader stream) throws IOException {
    return Divergence.read(stream.from().chain(), stream.to().chain());
  }

  /** Completes and encodes a call, as {@link AdminCalls#encode} does. */
  @FunctionalInterface
  private interface Encoder {
    String encode(CouncilCall call, List<String> arguments, boolean isByCouncil) throws IOException;
  }

  private Optional<Plan> planCall(RecoveryStep step, Encoder encoder) throws IOException {
    CouncilCall call = CouncilCall.named(step.call().getFirst()).orElseThrow();
    List<String> arguments = step.call().subList(1, step.call().size());
    GuardedReader contract = Objects.requireNonNull(chain.guardedReaders().get(call.contract()));
    boolean isGuardians = step.action().actor() == Actor.GUARDIAN;
    String holder = chain.read(isGuardians ? contract.guardian() : contract.admin()).toHex();
    if (holder.equalsIgnoreCase(wallet().address())) {
      return Optional.of(planOwnCall(step, encoder));
    }
    // The chain shows that the step is still to be done, so an earlier run's record of the same
    // proposal must not make it look done.
    wallet().history().forget("propose ");
    Optional<CouncilClient> council = CouncilClient.at(chain, holder);
    if (council.isEmpty()) {
      return Optional.empty();
    }
    if (step.proposal().filter(RecoverySide.Proposal::isReady).isPresent()) {
      return canPay()
          ? Optional.of(council.get().planExecution(wallet(), step.proposal().get().id()))
          : Optional.empty();
    }
    // A validator approves even if the timelock is already running, so that another validator
    // cannot restart the timelock by withdrawing its approval.
    if (!council.get().isValidator(wallet())) {
      return Optional.empty();
    }
    return Optional.of(
        step.proposal().isPresent()
            ? council.get().planApproval(wallet(), step.proposal().get().id(), /* isAgreed= */ true)
            : council
                .get()
                .planProposal(
                    wallet(), call, encoder.encode(call, arguments, /* isByCouncil= */ true)));
  }

  /** Plans the call of a step whose role the account itself has. */
  private Plan planOwnCall(RecoveryStep step, Encoder encoder) throws IOException {
    // The chain shows that the step is still to be done, so an earlier run's record of the same
    // call must not make it look done.
    wallet().history().forget("call ");
    if (step.action().actor() == Actor.GUARDIAN) {
      return planSwitch(step);
    }
    CouncilCall call = CouncilCall.named(step.call().getFirst()).orElseThrow();
    List<String> arguments = step.call().subList(1, step.call().size());
    return AdminCalls.planCall(
        chain, wallet(), call, encoder.encode(call, arguments, /* isByCouncil= */ false));
  }

  /** Returns whether the account can prolong a pause, or vote for that. */
  public boolean canProlong() throws IOException {
    String admin = chain.read(chain.bridgeReader().admin()).toHex();
    Optional<CouncilClient> council = CouncilClient.at(chain, admin);
    return (council.isPresent()
            ? council.get().isValidator(wallet())
            : admin.equalsIgnoreCase(wallet().address()))
        && canPay();
  }

  /** Returns false for an account without funds on a chain that charges for gas. */
  public boolean canPay() throws IOException {
    Plan.Estimate estimate = wallet().estimate(BigInteger.ONE, BigInteger.ZERO);
    return estimate.balance().compareTo(estimate.cost()) >= 0;
  }

  private Plan planSwitch(RecoveryStep step) throws IOException {
    Part part = step.action() == Action.PAUSE_INBOX ? Part.INBOX : Part.TOKEN_BRIDGE;
    boolean pauses = step.action() != Action.RESUME;
    Plan plan =
        new EvmPauseSwitch(chain, part, BigInteger.valueOf(step.remote().value()))
            .plan(wallet(), pauses);
    return pauses ? plan.handled(Plan.Handling.URGENT) : plan;
  }

  private Plan planDelivery(
      RecoveryStep step, FactsReader stream, List<? extends BundleSource> nodes)
      throws IOException {
    MessageId last =
        new MessageId(new StreamId(step.remote(), step.chain()), step.lastEntry().orElseThrow());
    Plan plan = new EvmDelivery(chain, new SelfDelivery(last, nodes)).plan();
    // The pause is checked again, because it can end while the plan waits for the user's
    // confirmation. The delivery could then pay refunds for forged transfers.
    return plan.after(() -> {
      if (!Runbook.holdsRefunds(SideReader.read(chain, step.remote()))
          && ProvokedRefunds.find(divergence(stream)).inFlight().stream()
              .anyMatch(index -> index <= last.index())) {
        throw new IOException(
            "payouts on "
                + chain.file().label()
                + " are no longer paused, so the forgers' refunds were not delivered");
      }
    });
  }
}
