package dev.mallard.family.chain;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * One administrative call to a contract. Its progress is read from the chain, so all parties run
 * the same command.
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

  /** Returns the file of the chain on which the call is made. */
  ChainDescriptor chain();

  /** Returns the address of the called contract. */
  BridgeAddress target();

  /** Returns a description of the call, with all its values. */
  String description();

  /** Returns the call data in hex, or "0x" on a chain whose calls are not a single byte string. */
  String data();

  /** Returns whether the change has taken effect on chain. */
  boolean isDone() throws IOException;

  /** Returns whether the user's account may make the call, or vote on it. */
  boolean hasRole() throws IOException;

  /**
   * Returns the transactions by which the user's account can advance this change now; there may be
   * none.
   */
  Plan plan() throws IOException;

  /** Returns the call itself, for an account that is known to be the administrator. */
  Plan planAsAdmin();

  /** Reads the progress of the change from the chain. */
  Status status() throws IOException;
}
