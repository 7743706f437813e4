package dev.mallard.node.status;

import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.replica.stream.Wait;
import java.time.Instant;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A stored message with this node's conclusions about it.
 *
 * @param failure the revert data of the recipient, or of the application behind the gateway
 */
public record MessageReport(
    MessageRecord message, MessageVerdict verdict, Wait waiting, Optional<Bytes> failure) {
  /**
   * Derives what a message is waiting for.
   *
   * @param stream what this node's side of the message's stream is waiting for
   */
  static MessageReport of(
      MessageRecord message,
      MessageVerdict verdict,
      Optional<Bytes> applicationFailure,
      Wait stream,
      boolean isSource,
      ChainTraits source) {
    MessageFacts facts = verdict.facts();
    Optional<TransferDelay> delay =
        message.status().delay().filter(_ -> message.delayedOn().isPresent());
    Wait waiting;
    if (stream.kind() == Wait.Kind.NODE && !verdict.isFinal()) {
      waiting = stream;
    } else if (verdict.status() == MessageStatus.UNKNOWN) {
      // The status is unknown, so report only a wait for the remote nodes' response. Any other wait
      // that the stored data suggests may have ended long ago.
      waiting =
          verdict
              .unknown()
              .filter(Unknown.REMOTE_ASKED::equals)
              .map(asked -> Wait.of(Wait.Kind.REMOTE_STATUS, asked.detail()))
              .orElse(Wait.NONE);
    } else if (delay.isPresent()) {
      waiting = Wait.of(Wait.Kind.RELEASE, describe(delay.get(), !facts.isExecuted(), source));
    } else if (verdict.awaitsRejection()) {
      waiting =
          Wait.of(
              Wait.Kind.CLAIM,
              "its route refunds it only on request: run `mallard claim " + message.id() + "`");
    } else if (facts.has(MessageFacts.Flag.PROVISIONAL)
        && !facts.isRetryable()
        && !facts.awaitsReceipt()) {
      waiting =
          Wait.of(Wait.Kind.FINALITY, "this node has yet to confirm its outcome on both chains");
    } else if (facts.has(MessageStage.EXECUTED) || facts.has(MessageStage.RECEIPT)) {
      waiting =
          facts.awaitsReceipt()
                  && !facts.has(MessageFacts.Flag.RESPONSE_FAILED)
                  && verdict.unknown().isEmpty()
              ? Wait.of(Wait.Kind.RECEIPT, "it was delivered; waiting for the receipt")
              : Wait.NONE;
    } else {
      waiting = isSource ? inFlightAtSource(facts, stream) : stream;
    }
    return new MessageReport(
        message,
        verdict,
        waiting,
        facts.isExecuted() ? applicationFailure : message.status().reason());
  }

  private static Wait inFlightAtSource(MessageFacts facts, Wait stream) {
    return switch (facts.lastStage()) {
      case SENT -> Wait.of(Wait.Kind.FINALITY, "its block is not final yet");
      case QUACKED ->
          Wait.of(Wait.Kind.EXECUTION, "the destination holds it; waiting for execution");
      default -> stream;
    };
  }

  private static String describe(TransferDelay open, boolean isRefund, ChainTraits source) {
    String tokens = isRefund ? "its refund" : "its payout";
    if (open.awaitsVerifier()) {
      return tokens + " waits for the route's verifier; then any account can release the tokens";
    }
    if (open.isConfirmed()) {
      return "the route's verifier has confirmed "
          + tokens
          + "; any account can release the tokens, unless the route is paused";
    }
    if (open.state() == TransferDelay.State.LIMIT) {
      return tokens
          + " is delayed by the rate limit until "
          + Instant.ofEpochMilli(open.untilMillis())
          + "; then any account can release the tokens";
    }
    if (!isRefund) {
      return "its payout was delayed by a pause; any account can release the tokens after the pause";
    }
    return source.remedies().heldRefund();
  }
}
