package dev.mallard.operations.family.model.traits;

/**
 * The rules of an Inbox that stores the entries which it accepts, and executes each in a later
 * transaction ([AVM-3]). Such an Inbox executes entries in any order. It tries a message until the
 * message's window ends, and does not keep it for a retry afterwards ([AVM-4]).
 *
 * @param answeredBytesMax the longest payload that the Inbox can repeat in an answer
 */
public record DeferredExecution(int answeredBytesMax) {
  /**
   * Returns whether the Inbox reports a message's failure by a cancellation, which the sender must
   * claim, because the payload does not fit into an answer.
   */
  public boolean cancels(long payloadBytes) {
    return payloadBytes > answeredBytesMax;
  }
}
