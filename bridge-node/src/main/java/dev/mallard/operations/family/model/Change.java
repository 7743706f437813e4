package dev.mallard.operations.family.model;

import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * One administrative call to a contract. Its progress is read from the chain, so the administrator,
 * or each validator that votes on the call in the chain's council, runs the same command.
 */
public interface Change {
  /** The progress of a change. */
  enum State {
    /** The change has taken effect on chain. */
    DONE,
    /** The administrator must make the call, or a validator must propose it. */
    OPEN,
    /**
     * A council proposal exists, but the validators that approve it do not yet hold enough stake.
     */
    PROPOSED,
    /** The proposal is approved, and the council's delay has not yet passed. */
    APPROVED,
    /**
     * The council has approved the proposal and its delay has passed, so any account may execute
     * it.
     */
    READY
  }

  /**
   * The progress of a change, with its council proposal if there is one.
   *
   * @param next describes who must act next, and how; empty if the change is done
   */
  record Status(State state, OptionalLong proposal, String next) {}

  /**
   * The call that makes a change.
   *
   * @param target the called contract
   * @param data the call data in hex, or "0x" on a chain whose calls are not a single byte string
   * @param asAdmin the call as one step, for an account that is known to be the administrator
   */
  record Call(ChainDescriptor chain, BridgeAddress target, String data, Plan asAdmin) {
    /** Describes the call with all its values. */
    public String description() {
      return asAdmin.steps().getFirst().description();
    }

    /** Returns whether the change has taken effect on chain. */
    public boolean isDone() throws IOException {
      return asAdmin.steps().getFirst().isDone().holds();
    }

    /** Returns the error for a call that failed in a simulation. */
    public IOException refusal(String reason) {
      return new IOException(chain.label() + " would refuse to " + description() + ": " + reason);
    }
  }

  Call call();

  /** Returns whether the user's account may make the call, or vote on it. */
  boolean hasRole() throws IOException;

  /**
   * Returns the transactions by which the user's account can advance this change now; there may be
   * none.
   */
  Plan plan() throws IOException;

  /** Reads the progress of the change from the chain. */
  Status status() throws IOException;
}
