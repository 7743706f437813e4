package dev.mallard.operations.evm.admin;

import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.admin.CouncilClient.Proposal;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.transfer.PayoutStatus.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.rocksdb.Status;

/**
 * A single call to a TokenBridge or an Outbox that only the administrator may make. An
 * administrator with a key sends it directly; a council proposes, approves and executes it.
 * Progress is read from the chain, so the proposer, the approvers and the executor all run the same
 * CLI command.
 */
public final class AdminChange implements Change {
  private final WritableChain deployment;
  private final GuardedReader guarded;
  private final CouncilCall call;
  private final String data;
  private final Step step;
  private final Optional<Change> prerequisite;

  /**
   * Creates a change from a call of the Outbox, the Inbox or the TokenBridge.
   *
   * @param description a description of the call, with all its values
   */
  public AdminChange(
      WritableChain deployment, EncodedCall encoded, String description, Step.Check isDone) {
    String contract = CouncilCall.nameOf(deployment.file(), encoded.contract().toHex());
    this.deployment = deployment;
    this.guarded = Objects.requireNonNull(deployment.guardedReaders().get(contract));
    this.data = encoded.data();
    this.call = CouncilCall.bySelector(contract, encoded.bytes().toArray()).orElseThrow();
    this.step = new Step(description, isDone, deployment.transaction(encoded));
    this.prerequisite = Optional.empty();
  }

  private AdminChange(AdminChange change, Step step, Optional<Change> prerequisite) {
    this.deployment = change.deployment;
    this.guarded = change.guarded;
    this.data = change.data;
    this.call = change.call;
    this.step = step;
    this.prerequisite = prerequisite;
  }

  /**
   * Returns a copy of this change with {@code earlier} as its prerequisite: the contract accepts
   * this call only after that one, so the caller must plan {@code earlier} first. A council can
   * vote on both at once, and executes them in order.
   */
  AdminChange after(Change earlier) {
    return new AdminChange(
        this,
        deployment.wallet().following(() -> earlier.call().isDone(), step),
        Optional.of(earlier));
  }

  /**
   * Returns this change with its usual gas under the Prague fork's rules, which serves as the
   * estimate if the chain cannot simulate the call.
   */
  public AdminChange usually(long gas) {
    return new AdminChange(this, step.usually(gas), prerequisite);
  }

  /** Returns this change with an effect that its plans show as permanent. */
  public AdminChange permanent(String effect) {
    return new AdminChange(this, step.permanent(effect), prerequisite);
  }

  @Override
  public Change.Call call() {
    return new Change.Call(
        deployment.file(), guarded.contract(), data, deployment.plan(List.of(step)));
  }

  private String admin() throws IOException {
    return deployment.read(guarded.admin()).toHex();
  }

  /**
   * Returns whether the user's account is the administrator, or a validator on the administering
   * council.
   */
  @Override
  public boolean hasRole() throws IOException {
    Optional<CouncilClient> council = CouncilClient.at(deployment, admin());
    return council.isPresent()
        ? council.get().isValidator(deployment.wallet())
        : isSame(admin(), deployment.wallet().address());
  }

  /**
   * Returns the transactions by which the user's account can advance this change now; there may be
   * none.
   *
   * @throws IOException if the call would revert; this is not checked while a prerequisite is
   *     pending
   */
  @Override
  public Plan plan() throws IOException {
    if (step.isDone().holds()) {
      return deployment.plan(List.of());
    }
    State earlier = prerequisite.isEmpty() ? State.DONE : prerequisite.get().status().state();
    if (earlier == State.DONE) {
      Optional<String> refusal =
          deployment.chain().revertReason(admin(), call.target(deployment.file()), data);
      if (refusal.isPresent()) {
        throw call().refusal(refusal.get());
      }
    }
    Optional<CouncilClient> found = CouncilClient.at(deployment, admin());
    if (found.isEmpty()) {
      return deployment.plan(hasRole() ? List.of(step) : List.of());
    }
    CouncilClient council = found.get();
    Optional<Proposal> proposal = council.find(call, data);
    boolean isPrerequisiteMet = earlier == State.DONE || earlier == State.READY;
    if (proposal.isPresent()
        && proposal.get().isReady()
        && isPrerequisiteMet
        && !deployment.wallet().isReadOnly()) {
      long id = proposal.get().id();
      return withDescription(
          council.planExecution(deployment.wallet(), id), "execute proposal " + id + ": ");
    }
    if (!hasRole()) {
      return deployment.plan(List.of());
    }
    if (proposal.isEmpty()) {
      return withDescription(
          council.planProposal(deployment.wallet(), call, data), "propose to the council: ");
    }
    long id = proposal.get().id();
    return withDescription(
        council.planApproval(deployment.wallet(), id, true), "approve proposal " + id + ": ");
  }

  /**
   * Returns a copy of the plan in which the last step's description is {@code prefix} followed by
   * this change's description, which shows token names and amounts instead of raw call arguments.
   */
  private Plan withDescription(Plan plan, String prefix) {
    List<Step> steps = new ArrayList<>(plan.steps());
    Step last = steps.removeLast();
    steps.add(last.shownAs(prefix + step.description(), step.permanentEffects()));
    return deployment.plan(steps);
  }

  @Override
  public Status status() throws IOException {
    if (step.isDone().holds()) {
      return new Status(State.DONE, OptionalLong.empty(), "");
    }
    Optional<CouncilClient> council = CouncilClient.at(deployment, admin());
    if (council.isEmpty()) {
      String next = "its administrator " + admin() + " must run this command";
      if (deployment.chain().isContract(admin())) {
        next =
            ("its administrator, the contract " + admin())
                + (", must call " + call.target(deployment.file()) + " with " + data);
      }
      return new Status(State.OPEN, OptionalLong.empty(), next);
    }
    return council
        .get()
        .find(call, data)
        .map(AdminChange::status)
        .orElse(
            new Status(
                State.OPEN,
                OptionalLong.empty(),
                "one of its validators must run this command with its bridge key, to propose it"));
  }

  private static Status status(Proposal proposal) {
    OptionalLong id = OptionalLong.of(proposal.id());
    String name = "proposal " + proposal.id();
    String executeHint = "any account can repeat this command to execute " + name;
    if (proposal.isReady()) {
      return new Status(State.READY, id, executeHint);
    }
    if (proposal.readyAt().isPresent()) {
      return new Status(
          State.APPROVED, id, "from " + proposal.readyAt().get() + ", " + executeHint);
    }
    return new Status(
        State.PROPOSED,
        id,
        ("more validators must run this command with their bridge keys: " + name + " has ")
            + (proposal.approved() + " of the stake, and needs " + proposal.quorum()));
  }
}
