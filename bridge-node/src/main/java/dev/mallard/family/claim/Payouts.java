package dev.mallard.family.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.family.chain.Plan;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The waiting payouts of one chain. A parameter {@code to} is the account to which the owner
 * redirects a payout.
 */
public interface Payouts {
  /** Returns all waiting payouts. */
  List<Payout> waiting() throws IOException;

  /** Returns the payer's own payouts that a chain has caused. */
  List<Payout> own(RsmId remote) throws IOException;

  /** Returns a transfer's refunds if this chain is its source, and otherwise its arrival. */
  List<Payout> of(MessageId id, TransferLookup transfer) throws IOException;

  /** Returns the amount and the token as text. */
  String describeAmount(Payout payout) throws IOException;

  /** Returns why a third party cannot release the payout now at a bounded cost. */
  Optional<String> obstacle(Payout payout) throws IOException;

  /** Returns why the payer cannot release the payout now. */
  Optional<String> obstacleForPayer(Payout payout, Optional<String> to) throws IOException;

  /** Plans to release payouts that have no obstacle. */
  Plan planRelease(List<Payout> payouts, Optional<String> to) throws IOException;

  /** Plans the administrator's cancellation of the payout with the given {@link Payout#name}. */
  Plan planCancellation(String name) throws IOException;

  /** Reads a transfer from its source, for a chain that needs more than its ID. */
  @FunctionalInterface
  interface TransferLookup {
    /** Returns the transfer, or fails if the ID names none. */
    SentTransfer get() throws IOException;
  }
}
