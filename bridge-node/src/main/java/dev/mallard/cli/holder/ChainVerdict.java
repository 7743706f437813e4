package dev.mallard.cli.holder;

import dev.mallard.chain.Outcome;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.MessageFacts;
import dev.mallard.node.status.MessageFacts.Delay;
import dev.mallard.node.status.MessageFacts.Flag;
import dev.mallard.node.status.MessageGaps;
import dev.mallard.node.status.MessageVerdict;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import java.util.Optional;
import java.util.Set;

/**
 * Derives a message's status, a {@link MessageVerdict}, from what a command has read or failed to
 * read on the two chains.
 */
final class ChainVerdict {
  private static final Unknown REFUND_UNREAD =
      new Unknown(Unknown.REMOTE_SILENT.reason(), "only a bridge node can confirm this refund");

  private ChainVerdict() {}

  /** Returns the status of a transfer that has just been delivered, before any refund. */
  static MessageVerdict ofArrival(Arrival arrival, Optional<PayoutStatus> payout) {
    Optional<Unknown> gap =
        payout
            .filter(read -> read.state() == PayoutStatus.State.UNKNOWN)
            .map(read -> pruned(read.why()));
    MessageFacts facts =
        new MessageFacts(
            Set.of(MessageStage.EXECUTED),
            Optional.of(arrival.outcome()),
            delay(payout.map(PayoutStatus::state)),
            Set.of(Flag.TRANSFER));
    return new MessageVerdict(
        facts.with(Flag.PAYOUT_UNSEEN, gap.isPresent()), new MessageGaps(Optional.empty(), gap));
  }

  /** Returns the status of a message whose source and destination chains were read. */
  static MessageVerdict of(Lookup<Arrival> arrival, TransferTrace.Fields tokens) {
    // Only an executed transfer has a payout. So a payout shows the outcome even if the block of
    // the delivery is pruned.
    Optional<Outcome> outcome =
        arrival.found().map(Arrival::outcome).or(() -> tokens.payout().map(_ -> Outcome.EXECUTED));
    Optional<Unknown> error =
        tokens.transferError().map(why -> Unknown.of(IndexStatus.Reason.NOT_READ, why));
    // An executed transfer has a refund only if its payout was cancelled.
    Optional<PayoutStatus.State> payout =
        tokens.payout().or(() -> tokens.refund().map(_ -> PayoutStatus.State.CANCELLED));
    boolean isExecuted = outcome.equals(Optional.of(Outcome.EXECUTED));
    MessageFacts facts =
        new MessageFacts(
                Set.of(outcome.isPresent() ? MessageStage.EXECUTED : MessageStage.SENT),
                outcome,
                delay(isExecuted ? payout : tokens.refund()),
                Set.of())
            .with(Flag.TRANSFER, tokens.transfer().isPresent() || error.isPresent())
            .with(Flag.REPORTED_BY_CLAIM, tokens.routed().isPresent())
            .with(Flag.PAYOUT_UNSEEN, error.isPresent());
    Optional<Unknown> source =
        Optional.of(error.orElse(REFUND_UNREAD))
            .filter(_ -> tokens.refund().isEmpty() && tokens.routed().isEmpty());
    return new MessageVerdict(
        facts,
        new MessageGaps(
            source, outcome.isPresent() ? error : arrival.obstacle().map(ChainVerdict::pruned)));
  }

  private static Delay delay(Optional<PayoutStatus.State> tokens) {
    return switch (tokens.orElse(PayoutStatus.State.UNKNOWN)) {
      case PAID -> Delay.RELEASED;
      case DELAYED -> Delay.OPEN;
      case CANCELLED -> Delay.CANCELLED;
      case UNKNOWN -> Delay.NONE;
    };
  }

  private static Unknown pruned(String why) {
    return Unknown.of(IndexStatus.Reason.PRUNED, why);
  }
}
