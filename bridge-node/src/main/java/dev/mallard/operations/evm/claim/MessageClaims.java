package dev.mallard.operations.evm.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.message.CancelledMessage;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.message.ClaimState;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The claims for failed messages. A destination can report a message's failure by sending a
 * cancellation ([AVM-4]), which opens a claim on the source. Settling the claim runs the callback
 * of the message's sender. Only the source chain is read.
 */
public record MessageClaims(WritableChain source) {
  /** Returns the settlement of one message's claim, or the reason why there is none. */
  public Claimable of(MessageId id, int answeredBytesMax) throws IOException {
    CancelledMessage message = CancelledMessage.read(id, source);
    if (!message.isOpen()) {
      return new Claimable.Blocked(
          "Message "
              + id
              + " has no open claim: "
              + message
                  .state(answeredBytesMax)
                  .map(state -> state.describe(id))
                  .orElse("no cancellation of it has arrived")
              + ".");
    }
    Sent sent = message.sent();
    if (!source.chain().hasCode(sent.entry().sender().toHexString())) {
      return new Claimable.Blocked(
          "Message "
              + id
              + " has failed. Its sender is no contract, so there is no callback to run.");
    }
    Claimable claim =
        new Claim(source, message.cause().orElseThrow(), sent, /* isForRefund= */ false)
            .toClaimable(RefundGas.UNLIMITED);
    // The lines that normally describe a claim's result to the user are dropped. They are derived
    // from the logs of a token refund, and a sender's callback may log or send anything.
    return claim instanceof Claimable.Due due ? new Claimable.Due(due.plan(), List::of) : claim;
  }

  /**
   * Lists the open claims for failed messages to a chain, without planning to settle them. Settling
   * a claim runs the code of the message's sender without a gas limit, and any contract can send a
   * message that opens a claim.
   */
  List<Claimable> list(RsmId destination, Set<Hash32> cancelled) throws IOException {
    Set<Hash32> subjects = new HashSet<>(cancelled);
    List<Claimable> found = new ArrayList<>();
    if (!subjects.isEmpty()) {
      var _ =
          new SentSearch(source, BigInteger.valueOf(destination.value()))
              .newest(sent -> {
                if (subjects.remove(sent.hash())) {
                  found.add(
                      new Claimable.Blocked(
                          "Message "
                              + sent.id()
                              + ": "
                              + ClaimState.OPEN.describe(sent.id())
                              + "."));
                }
                return subjects.isEmpty();
              });
    }
    for (Hash32 subject : subjects) {
      found.add(
          new Claimable.Blocked(
              ("The cancelled entry "
                      + subject.toHex()
                      + " is not in the logs of "
                      + source.file().label())
                  + ": "
                  + source.rpcLabel()
                  + " lacks its log, or the cancellation was forged."));
    }
    return found;
  }
}
