package dev.mallard.operations.evm.governance;

import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.CouncilClient.Proposal;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.report.CouncilProposals;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.flow.recover.PauseSwitch;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** Checks and plans one validator's actions in a council, and describes their results. */
public record CouncilVotes(EvmDeployment chain, CouncilClient council, Feedback out) {
  private static final String UNVERIFIED = "proposal-unverified";

  /** Checks a proposed call in the same way as the command that usually makes that call. */
  @FunctionalInterface
  public interface Guard {
    void check(CouncilCall.Invocation proposed) throws IOException;
  }

  public static CouncilVotes open(EvmDeployment chain, Feedback out) throws IOException {
    return new CouncilVotes(chain, CouncilClient.open(chain.chain()), out);
  }

  /** Plans to create a proposal of an encoded call, and to approve it. */
  public Plan planProposal(Wallet wallet, CouncilCall call, String data) throws IOException {
    return council.planProposal(wallet, call, data);
  }

  /** Verifies a proposal, and plans its execution if it is ready, or else its approval. */
  public Plan planApproval(
      Wallet wallet, long id, AdminCalls calls, Predicate<String> isAccepted, Guard guard)
      throws IOException {
    Proposal proposal = unexecuted(id);
    verify(proposal, calls, isAccepted);
    if (proposal.invocation().isPresent()) {
      guard.check(proposal.invocation().get());
    }
    return proposal.isReady()
        ? council.planExecution(wallet, id)
        : explained(council.planApproval(wallet, id, true), "already approved the proposal.");
  }

  /** Plans to withdraw the wallet's approval of a proposal. */
  public Plan planWithdrawal(Wallet wallet, long id) throws IOException {
    Proposal _ = unexecuted(id);
    return explained(
        council.planApproval(wallet, id, false),
        "no approval to withdraw on " + chain.file().label() + ". --at selects the chain.");
  }

  private Proposal unexecuted(long id) throws IOException {
    Proposal proposal = council.proposal(id);
    if (proposal.isMade()) {
      throw new IOException(proposal.text() + " was already executed");
    }
    return proposal;
  }

  /** Returns a vote's plan, and says why if it has nothing to send. */
  private Plan explained(Plan vote, String reason) throws IOException {
    if (vote.remaining().descriptions().isEmpty()) {
      out.println("Nothing was sent: this key has " + reason);
    }
    return vote;
  }

  /**
   * Verifies a proposal before a vote, and again before its execution, because the chains can
   * change during the timelock. The user can override a failed check only for the execution.
   * Without that override, validators who forged messages could halt their chain to make the check
   * fail, and so block the Inbox's rewind.
   */
  private void verify(Proposal proposal, AdminCalls calls, Predicate<String> isAccepted)
      throws IOException {
    try {
      council.verifyProposal(proposal.id(), calls);
    } catch (IOException failure) {
      if (!proposal.isReady()) {
        throw failure;
      }
      if (!isAccepted.test(UNVERIFIED)) {
        throw new IOException(
            failure.getMessage() + ". To rely on the votes alone, add --accept " + UNVERIFIED,
            failure);
      }
    }
  }

  /**
   * Prints a proposal's state after a transaction. The transaction has succeeded, so a failure to
   * read that state is only a warning.
   */
  public void printOutcome(long id) {
    try {
      out.println(
          "State of proposal "
              + id
              + ": "
              + CouncilProposals.describeState(council.proposal(id))
              + ".");
      council
          .executedCall(id)
          .ifPresent(made -> printPauseEnd(chain, made.call(), made.arguments(), out));
    } catch (IOException unreadable) {
      out.warn("proposal " + id + " could not be read again: " + unreadable.getMessage());
    }
  }

  /** Prints the new end of a pause, if the executed call has prolonged one. */
  public static void printPauseEnd(
      Deployment chain, CouncilCall call, List<String> arguments, Feedback out) {
    if (!call.function().equals("prolongPause")) {
      return;
    }
    try {
      for (PauseSwitch pauseSwitch : PauseSwitch.all(chain, call.parts())) {
        if (pauseSwitch.remote().longValue() == Long.parseUnsignedLong(arguments.getFirst())) {
          out.println(pauseSwitch.state());
        }
      }
    } catch (IOException unreadable) {
      out.warn(
          "the pause was prolonged, but its end could not be read: " + unreadable.getMessage());
    }
  }
}
