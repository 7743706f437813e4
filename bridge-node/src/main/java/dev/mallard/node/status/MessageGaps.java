package dev.mallard.node.status;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import java.util.Optional;

/** Why a message's facts from each of its chains may be incomplete; empty if they are current. */
public record MessageGaps(Optional<Unknown> source, Optional<Unknown> destination) {
  public static final MessageGaps NONE = new MessageGaps(Optional.empty(), Optional.empty());

  private static final Unknown UNSETTLED =
      Unknown.of(
          IndexStatus.Reason.NOT_READ,
          "the Inbox has accepted the message, and the node is waiting for its outcome");

  /**
   * The gap for a transfer of a token route that this node does not list. It reuses the reason code
   * for silent remote nodes, which already makes clients of earlier releases stop waiting.
   */
  private static final Unknown UNLISTED =
      new Unknown(
          Unknown.REMOTE_SILENT.reason(),
          "the payout is unknown, because this node does not list the sending contract as a token route");

  private static final Unknown NO_PAYOUT =
      new Unknown(
          Unknown.REMOTE_SILENT.reason(),
          "no token route that this node lists on its chain has paid or delayed the transfer");

  /** Adds the reason why the payout of a route's executed transfer is unknown. */
  MessageGaps withUnseenPayout(MessageRecord message, boolean isSource) {
    if (!message.isOfListedRoute()) {
      return new MessageGaps(source, Optional.of(UNLISTED));
    }
    return isSource || destination.isPresent()
        ? this
        : new MessageGaps(source, Optional.of(NO_PAYOUT));
  }

  /** Returns the gaps of a node on the message's source chain. */
  static MessageGaps atSource(
      MessageRecord message, Optional<IndexStatus.StreamIndex> index, NodeView.PeerReports peers) {
    MessageOutcome progress = message.status();
    Optional<Unknown> local = missingEvents(progress, MessageStage.SENT, index, peers);
    Optional<Unknown> remote =
        peers.isRemoteSilent()
            ? Optional.of(Unknown.REMOTE_SILENT)
            : Optional.of(Unknown.REMOTE_ASKED).filter(_ -> peers.isRemoteAwaited());
    if (progress.outcome().isPresent()) {
      return new MessageGaps(local, remote);
    }
    if (message.sequence() == 0
        && index.isPresent()
        && index.get().missingEntry(message.index()).isEmpty()) {
      return NONE; // Its block is not finalized, so it cannot have been relayed.
    }
    if (local.isPresent()) {
      // The blocks that this node lacks may hide the receipt, but the destination's nodes can still
      // supply the outcome.
      boolean canRemoteTell = !peers.isRemoteSilent() && !local.get().resolvesItself();
      return new MessageGaps(local, canRemoteTell ? Optional.of(Unknown.REMOTE_ASKED) : local);
    }
    // A receipt will bring the outcome, whether or not the destination's nodes respond.
    return message.has(OutboxEntry.RECEIPT) ? NONE : new MessageGaps(local, remote);
  }

  /** Returns the gaps of a node on the message's destination chain. */
  static MessageGaps atDestination(
      MessageRecord message, Optional<IndexStatus.StreamIndex> index, NodeView.PeerReports peers) {
    MessageOutcome progress = message.status();
    Optional<Unknown> local = missingEvents(progress, MessageStage.EXECUTED, index, peers);
    if (index.isPresent() && index.get().missingEntry(message.index()).isEmpty()) {
      local = Optional.empty(); // No finalized block has its delivery, so no gap concerns it.
    } else if (index.isPresent() && progress.outcome().isEmpty()) {
      // If the Inbox's counter shows that this entry has an outcome, the node has just not read it
      // yet. An entry beyond that counter may have one too ([AVM-4]), but usually gets it in a
      // future block.
      local =
          message.index() <= index.get().settled()
              ? local.or(() -> Optional.of(Unknown.of(IndexStatus.Reason.NOT_READ)))
              : local.map(gap -> gap.resolvesItself() ? gap : UNSETTLED);
    }
    // Every response of the source's nodes includes the stage SENT, so without that stage they have
    // not responded yet.
    Optional<Unknown> remote =
        peers.isRemoteSilent()
            ? Optional.of(Unknown.REMOTE_SILENT)
            : Optional.of(Unknown.REMOTE_ASKED)
                .filter(_ -> peers.isRemoteAwaited() || !progress.has(MessageStage.SENT));
    return new MessageGaps(remote, local);
  }

  private static Optional<Unknown> missingEvents(
      MessageOutcome progress,
      MessageStage since,
      Optional<IndexStatus.StreamIndex> index,
      NodeView.PeerReports peers) {
    // Gaps are dated by local block timestamps, so use the stage's time only if it is one too.
    // Another clock may be ahead, which would hide a gap.
    long millis = progress.isBlockTime(since) ? progress.times().getOrDefault(since, 0L) : 0;
    return index
        .filter(_ -> !peers.isConfirmedLocally())
        .flatMap(stream -> stream.missingEventsSince(millis))
        .map(Unknown::of);
  }
}
