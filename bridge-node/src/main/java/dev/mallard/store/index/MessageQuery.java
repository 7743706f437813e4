package dev.mallard.store.index;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreLimits;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * Which messages to list; newest first. Empty fields do not restrict.
 *
 * @param account of token transfers: who sends, receives, or would get a refund
 * @param party a sender or recipient, of the message or of the transfer in it
 * @param filter of what is known of a message; looks at each one, so pages may be short
 * @param before opaque place to go on from, as a page returned it
 * @param limit rows, 1 to {@link #LIMIT_MAX}
 */
public record MessageQuery(
    Optional<StreamId> stream,
    Optional<Hash32> transaction,
    Optional<Bytes> sender,
    Optional<BridgeAddress> account,
    Optional<MessageParty> party,
    Optional<Predicate<MessageRecord>> filter,
    Optional<String> before,
    int limit) {
  /** Rows of a page at the most. */
  public static final int LIMIT_MAX = StoreLimits.PAGE_ROWS_MAX;

  /** Of any party. */
  public MessageQuery(
      Optional<StreamId> stream,
      Optional<Hash32> transaction,
      Optional<Bytes> sender,
      Optional<BridgeAddress> account,
      Optional<Predicate<MessageRecord>> filter,
      Optional<String> before,
      int limit) {
    this(stream, transaction, sender, account, Optional.empty(), filter, before, limit);
  }

  /** Of any account's messages, transfers or not. */
  public MessageQuery(
      Optional<StreamId> stream,
      Optional<Hash32> transaction,
      Optional<Bytes> sender,
      Optional<Predicate<MessageRecord>> filter,
      Optional<String> before,
      int limit) {
    this(stream, transaction, sender, Optional.empty(), filter, before, limit);
  }

  /** The messages of one party. */
  public static MessageQuery of(MessageParty party, Optional<String> before, int limit) {
    return new MessageQuery(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(party),
        Optional.empty(),
        before,
        limit);
  }

  /** Whether a message is one of those, whatever became of it and its transactions are. */
  boolean fits(MessageRecord message) {
    return stream.map(message.stream()::equals).orElse(true)
        && sender.map(message.sender()::equals).orElse(true)
        && party.map(one -> one.isOf(message)).orElse(true)
        && account
            .map(one -> message.transfer().map(t -> t.accounts().contains(one)).orElse(false))
            .orElse(true);
  }

  /** Whether the filter wants a message, of which all is known. */
  boolean passes(MessageRecord message) {
    return filter.isEmpty() || filter.get().test(message);
  }

  /** Whether one is in a block that may still vanish, and was asked for. */
  boolean fitsUnfinal(MessageRecord message) {
    return fits(message)
        && passes(message)
        && (transaction.isEmpty() || transaction.equals(message.sourceTransaction()));
  }
}
