package dev.mallard.testnet.sim.plan;

/**
 * The behaviour of the simulated network. Loss, duplication and reordering stop at {@link
 * SimPlan#healAtMillis}.
 *
 * @param delayMillis the minimum delay of a message
 * @param jitterMillis the maximum additional delay, drawn for each message
 * @param lossPermille the probability that a message is lost, in thousandths
 * @param duplicatePermille the probability that a message arrives twice, in thousandths
 * @param isReordering whether messages between two nodes may arrive out of order
 */
public record NetPlan(
    int delayMillis,
    int jitterMillis,
    int lossPermille,
    int duplicatePermille,
    boolean isReordering) {
  /** Returns a network with the same delays, but without loss, duplication or reordering. */
  public NetPlan healed() {
    return new NetPlan(delayMillis, jitterMillis, 0, 0, false);
  }

  /** Returns whether the network neither loses nor duplicates messages. */
  public boolean isFaultless() {
    return lossPermille == 0 && duplicatePermille == 0;
  }
}
