package dev.mallard.operations.family.model.traits;

/**
 * The rules of an Inbox that stores the entries which it accepts, and executes each in a later
 * transaction ([AVM-3]). Such an Inbox executes entries in any order. It tries a message until the
 * period allowed for its execution ends, and does not keep it for a retry afterwards ([AVM-4]).
 *
 * @param answeredBytesMax the longest payload that the Inbox can repeat in a receipt
 */
public record DeferredExecution(int answeredBytesMax) {
  /**
   * Returns whether a payload is too long for a receipt to repeat. The Inbox then reports the
   * message's failure by a cancellation entry, and the sender's callback needs a separate claim
   * transaction.
   */
  public boolean cancels(long payloadBytes) {
    return payloadBytes > answeredBytesMax;
  }
}
