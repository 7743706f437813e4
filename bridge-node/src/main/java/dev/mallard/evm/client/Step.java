package dev.mallard.evm.client;

import dev.mallard.chain.evm.UnconfirmedException;
import java.io.IOException;

/**
 * One transaction of a piece of work.
 *
 * @param what it does, as a command: "deploy the Outbox"
 * @param gas about what it takes
 * @param isDone asks the chain, so that an earlier run's work is not done again
 * @param act sends it and waits until it is in a block
 */
public record Step(String what, long gas, Check isDone, Act act) {
  /** One that no earlier run can have done. */
  public Step(String what, long gas, Act act) {
    this(what, gas, () -> false, act);
  }

  /** Looks at the chain. */
  @FunctionalInterface
  public interface Check {
    /** Whether there is nothing left to do. */
    boolean holds() throws IOException;
  }

  /** Changes the chain. */
  @FunctionalInterface
  public interface Act {
    /** Returns when it is done. */
    void carryOut() throws IOException;

    /** The same, but a failure is ignored if another account was faster. */
    default Act unlessPreempted(Check isDoneByOther) {
      return () -> {
        try {
          carryOut();
        } catch (UnconfirmedException pending) {
          throw pending;
        } catch (IOException failure) {
          if (!isDoneByOther.holds()) {
            throw failure;
          }
        }
      };
    }
  }
}
