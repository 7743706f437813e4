package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.admin.CouncilClient.Proposal;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/**
 * One administrator's call on a TokenBridge or an Outbox. An administrator with a key sends it
 * directly; a council proposes, approves and executes it. All progress is stored on chain, so each
 * party runs the same command.
 */
public final class AdminChange {
  private final ChainEnd end;
  private final TokenBridge target;
  private final CouncilCall call;
  private final String data;
  private final Step step;
  private final Optional<AdminChange> prerequisite;

  /** The progress of a change. */
  public enum State {
    /** The change has taken effect on chain. */
    DONE,
    /** The administrator must make the call, or a validator must propose it. */
    OPEN,
    /** The proposal lacks approvals from enough stake. */
    PROPOSED,
    /** The proposal is approved, and the council's delay has not yet passed. */
    APPROVED,
    /** Any account may execute the proposal. */
    READY
  }

  /**
   * The progress of a change, with its council proposal if there is one.
   *
   * @param next describes who must act next, and how; empty if the change is done
   */
  public record Status(State state, OptionalLong proposal, String next) {}

  /**
   * Creates a change that calls the TokenBridge.
   *
   * @param what a description of the call, with all its values
   */
  AdminChange(
      ChainEnd end, RemoteFunctionCall<?> encoded, String what, long gas, Step.Check isDone) {
    this(end, "TokenBridge", encoded, what, gas, isDone);
  }

  /**
   * Creates a change that calls the named contract.
   *
   * @param contract the contract's name in {@link DeployedChain#guarded}
   */
  AdminChange(
      ChainEnd end,
      String contract,
      RemoteFunctionCall<?> encoded,
      String what,
      long gas,
      Step.Check isDone) {
    this.end = end;
    this.target = Objects.requireNonNull(end.guarded().get(contract));
    this.data = encoded.encodeFunctionCall();
    this.call = CouncilCall.selected(contract, Numeric.hexStringToByteArray(data)).orElseThrow();
    this.step = new Step(what, gas, isDone, end.transaction(target, encoded));
    this.prerequisite = Optional.empty();
  }

  private AdminChange(AdminChange change, AdminChange prerequisite) {
    this.end = change.end;
    this.target = change.target;
    this.data = change.data;
    this.call = change.call;
    this.step = change.step;
    this.prerequisite = Optional.of(prerequisite);
  }

  /**
   * Returns a copy of this change that the contract accepts only after {@code earlier}, which must
   * precede it in the plan. A council votes on both at once, and executes them in order.
   */
  AdminChange after(AdminChange earlier) {
    return new AdminChange(this, earlier);
  }

  /** Returns whether the change has taken effect on chain. */
  public boolean isDone() throws IOException {
    return step.isDone().holds();
  }

  IOException refusal(String reason) {
    return new IOException("chain " + end.id() + " would refuse to " + what() + ": " + reason);
  }

  /** Returns the chain on which the call is made. */
  public ChainFile chain() {
    return end.file();
  }

  /** Returns a description of the call, with all its values. */
  public String what() {
    return step.what();
  }

  /** Returns the ABI-encoded call data, in hex. */
  public String data() {
    return data;
  }

  private String admin() throws IOException {
    return ask(target.admin());
  }

  /**
   * Returns whether the sending account is the administrator, or a validator on the administering
   * council.
   */
  public boolean hasRole() throws IOException {
    Optional<CouncilClient> council = CouncilClient.at(end, admin());
    return council.isPresent()
        ? council.get().isValidator(end.admin())
        : isSame(admin(), end.admin().address());
  }

  /**
   * Returns the transactions by which the sending account can advance this change now; there may be
   * none.
   *
   * @throws IOException if the call would revert
   */
  public TransactionPlan work() throws IOException {
    if (step.isDone().holds()) {
      return end.plan(List.of());
    }
    State earlier = prerequisite.isEmpty() ? State.DONE : prerequisite.get().status().state();
    if (earlier == State.DONE) {
      Optional<String> refusal = end.chain().refusal(admin(), call.target(end.file()), data);
      if (refusal.isPresent()) {
        throw refusal(refusal.get());
      }
    }
    Optional<CouncilClient> found = CouncilClient.at(end, admin());
    if (found.isEmpty()) {
      return end.plan(hasRole() ? List.of(step) : List.of());
    }
    CouncilClient council = found.get();
    Optional<Proposal> proposal = council.find(call, data);
    boolean isInTurn = earlier == State.DONE || earlier == State.READY;
    if (proposal.isPresent() && proposal.get().isReady() && isInTurn) {
      long id = proposal.get().id();
      return described(council.making(end.admin(), id), "carry out proposal " + id + ": ");
    }
    if (!hasRole()) {
      return end.plan(List.of());
    }
    if (proposal.isEmpty()) {
      return described(council.proposing(end.admin(), call, data), "propose to the council: ");
    }
    long id = proposal.get().id();
    return described(council.approving(end.admin(), id, true), "approve proposal " + id + ": ");
  }

  /**
   * Returns a council plan whose last step is described with amounts and names instead of raw
   * arguments.
   */
  private TransactionPlan described(TransactionPlan work, String prefix) {
    List<Step> steps = new ArrayList<>(work.steps());
    Step last = steps.removeLast();
    steps.add(new Step(prefix + what(), last.gas(), last.isDone(), last.act()));
    return end.plan(steps);
  }

  /** Reads the progress of the change from the chain. */
  public Status status() throws IOException {
    if (step.isDone().holds()) {
      return new Status(State.DONE, OptionalLong.empty(), "");
    }
    Optional<CouncilClient> council = CouncilClient.at(end, admin());
    if (council.isEmpty()) {
      String next = "its administrator " + admin() + " runs this command";
      if (end.chain().isContract(admin())) {
        next =
            ("its administrator, the contract " + admin())
                + (", calls " + call.target(end.file()) + " with " + data);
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
                "one of its validators runs this command with its bridge key, to propose it"));
  }

  private static Status status(Proposal proposal) {
    OptionalLong id = OptionalLong.of(proposal.id());
    String name = "proposal " + proposal.id();
    String carryOut = "any account repeats this command, to carry out " + name;
    if (proposal.isReady()) {
      return new Status(State.READY, id, carryOut);
    }
    if (proposal.readyAt().isPresent()) {
      return new Status(State.APPROVED, id, "from " + proposal.readyAt().get() + ", " + carryOut);
    }
    return new Status(
        State.PROPOSED,
        id,
        ("more validators run this command with their bridge keys: " + name + " has ")
            + (proposal.agreed() + " % of the stake, and needs " + proposal.needed() + " %"));
  }
}
