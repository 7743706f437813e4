package dev.mallard.operations.family.model.message;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;

/**
 * How far a message's failure has been reported to its sender, if the payload is too long for a
 * receipt ([AVM-4]). The destination then sends a cancellation entry instead, and a separate
 * transaction on the source, the claim, runs the sender's callback.
 */
public enum ClaimState {
  /**
   * The payload is too long for a receipt, and the cancellation entry that reports the failure has
   * not reached the source.
   */
  EXPECTED,
  /**
   * The cancellation entry has arrived. The sender's callback runs once any account sends the claim
   * transaction.
   */
  OPEN,
  /** The sender's callback has run. */
  SETTLED;

  /** Explains the state, and names the next step. */
  public String describe(MessageId id) {
    String command = "`mallard claim " + id + "`";
    return switch (this) {
      case EXPECTED ->
          ("its payload is too long for " + chainLabel(id.stream().destination()))
              + (", so it fails with a cancellation: once that has arrived on "
                  + chainLabel(id.stream().source()))
              + (", " + command + " runs its sender's callback");
      case OPEN ->
          "its sender has not been told of the failure: any account can do that with " + command;
      case SETTLED -> "a claim has told its sender of the failure";
    };
  }
}
