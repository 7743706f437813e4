package dev.mallard.node.status;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;

/**
 * A stream whose oldest message has waited at least a minute longer than its messages usually do.
 * This is a warning: it does not affect readiness.
 *
 * @param waitedMillis a lower bound on how long that message has waited
 * @param chain the chain that the message waits for
 * @param reason what this node observes, such as a failed health check. It may quote RPC URLs and
 *     errors, so it is for operators only
 */
public record Overdue(
    StreamId stream, long waitedMillis, Cause cause, RsmId chain, Finding reason) {

  /** The cause of a delay, as far as a node can observe it. */
  public enum Cause {
    /** The stream is halted on this node. */
    HALTED("the stream is halted on this node"),
    /** This node cannot read its own chain, or is still catching up with it. */
    RPC("this node cannot read %s"),
    /** This node has seen no new block of its own chain. */
    NO_BLOCKS("this node sees no new block of %s"),
    /** The message's block is not final. */
    FINALITY("its block on %s is not final"),
    /** This node's wall clock disagrees with its chain about the end of a trusting period. */
    CLOCK("this node's clock disagrees with %s"),
    /** This node's delivery is refused or not mined. */
    TRANSACTIONS("this node's delivery is not included in a block of %s"),
    /** Validators of the node's own chain have yet to certify or deliver the message. */
    VALIDATORS("it waits for the validators of %s"),
    /**
     * The remote chain has yet to send, acknowledge or execute the message, or to report that it
     * has.
     */
    REMOTE_CHAIN("it waits for %s");

    private final String text;

    Cause(String text) {
      this.text = text;
    }
  }

  public Overdue withWait(long millis) {
    return new Overdue(stream, millis, cause, chain, reason);
  }

  /** Describes the cause without addresses or quoted errors, so that any client may read it. */
  public String summary() {
    return cause.text.replace("%s", chainLabel(chain));
  }

  /**
   * Returns the health check that shows this warning. The check passes, but is flagged for an
   * operator's attention.
   */
  public NodeStatus.Health notice() {
    String text = "a message has waited for " + waitedMillis / 1000 + " s: " + summary();
    return HealthCode.OVERDUE
        .of(stream)
        .notice(reason.detail().isEmpty() ? text : text + ": " + reason.detail(), reason.remedy());
  }
}
