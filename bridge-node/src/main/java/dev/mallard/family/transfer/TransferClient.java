package dev.mallard.family.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.guide.Quote;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sends and finds the transfers of one chain, without a bridge node. */
public interface TransferClient extends AutoCloseable {
  /** The age below which no message is overdue. */
  Duration OVERDUE = Duration.ofMinutes(1);

  /** Prepares a transfer from this chain with its quoted price. The amount must have no dust. */
  TransferDraft draft(TransferOrder order, Quote quote) throws IOException;

  /**
   * Returns the warnings that this chain alone gives, for a destination that cannot be read. It is
   * empty if the transfer must not be sent without the destination's terms.
   */
  Optional<List<Quote.Warning>> localWarnings(TransferOrder order) throws IOException;

  /** Returns the plan that lets a key's account hold a token. It has no step if none is needed. */
  Plan optIn(AccountKey key, BridgeAddress token) throws IOException;

  /**
   * Returns the transfers that a transaction id or a ticket names, or empty if the chain has no
   * such record.
   */
  Optional<List<SentTransfer>> find(String reference) throws IOException;

  /** Explains why {@link #find} may miss a transfer, and what to give instead. */
  String searchAdvice() throws IOException;

  /** Reads the payout of an incoming transfer that this chain has executed. */
  PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException;

  /**
   * Returns the age of an undelivered message from this chain, if it exists and is overdue. The age
   * is a lower bound if the chain's node has pruned the message's block or log.
   */
  Optional<Duration> overdue(MessageId id) throws IOException;

  @Override
  void close();
}
