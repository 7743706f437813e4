package dev.mallard.operations.family.model.message;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;

/**
 * The progress of a failure that the destination reports by a cancellation instead of an answer
 * ([AVM-4]).
 */
public enum ClaimState {
  /** The payload is too long for an answer, and the cancellation has not reached the source. */
  EXPECTED,
  /** The cancellation has arrived, and the sender's callback waits for the claim. */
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
