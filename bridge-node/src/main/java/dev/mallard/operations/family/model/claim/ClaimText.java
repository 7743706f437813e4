package dev.mallard.operations.family.model.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;

/**
 * The texts of {@code mallard claim}, which collects refunds and delayed payouts. They are the same
 * on every family.
 */
public final class ClaimText {
  private ClaimText() {}

  public static String unreleasable(Payout payout, String chainLabel, String obstacle) {
    return "Payout "
        + payout.name()
        + " on "
        + chainLabel
        + " cannot be released: "
        + obstacle
        + ".";
  }

  public static String refund(MessageId transfer) {
    return "refund "
        + transfer
        + ", whose payout "
        + chainLabel(transfer.stream().destination())
        + " cancelled";
  }

  /**
   * Describes an ID that its source has not sent.
   *
   * @param isAccepted whether the destination's Inbox is known to have accepted that ID
   */
  public static String unsent(MessageId id, boolean isAccepted) {
    String source = chainLabel(id.stream().source());
    return isAccepted
        ? (chainLabel(id.stream().destination()) + " has accepted message " + id)
            + (", but "
                + source
                + " has not sent it. That is a sign of a forgery, unless the RPC of ")
            + (source + " is behind: run `mallard audit`")
        : "message " + id + " has not been sent: check the ID";
  }

  public static String resend(MessageId entry) {
    return "confirm a refund to "
        + chainLabel(entry.stream().destination())
        + ", by sending "
        + entry
        + " again";
  }

  public static String refunded(MessageId transfer, String account) {
    return transfer + " is refunded to " + account + ".";
  }

  public static String refundWaits(MessageId transfer) {
    return "The refund is a delayed payout. Release it when it is ready:  mallard claim "
        + transfer;
  }

  public static String deliverNext(MessageId entry) {
    return "Next, "
        + entry
        + " must be delivered: automatically, or with  mallard deliver "
        + entry;
  }

  public static String thenClaim(RsmId chain) {
    return "Then repeat this command: a claim opens on " + chainLabel(chain) + ".";
  }

  public static String thenRefund(RsmId chain) {
    return "Then " + chainLabel(chain) + " pays the refund; repeat this command if it does not.";
  }

  public static String forged(Hash32 cause, StreamId outgoing) {
    return ("Claim " + cause.toHex() + " on " + chainLabel(outgoing.source()))
        + (" matches no transfer to " + chainLabel(outgoing.destination()))
        + " in the Outbox's logs: its payout was forged. It stays open.";
  }

  public static String missingAccount(String chain) {
    return "this key has no account on "
        + chain
        + ", so repeat the command with any --key that has";
  }
}
