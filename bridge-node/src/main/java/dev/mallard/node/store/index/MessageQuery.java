package dev.mallard.node.store.index;

import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * Selects the messages that a search returns, newest first. An empty field matches every message.
 *
 * @param account the sender, recipient or refund account of a token transfer
 * @param party a sender or recipient of the message, or of the token transfer in it
 * @param filter a predicate on the complete message, including its stages. It is tested on each
 *     scanned message, so pages may be short
 * @param before the opaque continuation token that the previous page returned
 * @param limit the maximum number of rows, from 1 to {@link #LIMIT_MAX}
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
  /** The maximum number of rows of a page. */
  public static final int LIMIT_MAX = StoreLimits.PAGE_ROWS_MAX;

  /**
   * Creates a query that does not filter by {@link MessageParty} (an account in the role of sender
   * or recipient).
   */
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

  /**
   * Creates a query whose {@code account} and {@code party} fields are empty, so that they match
   * every message.
   */
  public MessageQuery(
      Optional<StreamId> stream,
      Optional<Hash32> transaction,
      Optional<Bytes> sender,
      Optional<Predicate<MessageRecord>> filter,
      Optional<String> before,
      int limit) {
    this(stream, transaction, sender, Optional.empty(), filter, before, limit);
  }

  /**
   * Returns a query for the messages in which an account has the role, such as sender or recipient,
   * that {@code party} specifies.
   */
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

  /**
   * Returns whether a message matches this query's {@code stream}, {@code sender}, {@code party}
   * and {@code account} fields. The {@code transaction} and {@code filter} fields are not checked.
   */
  boolean matchesFields(MessageRecord message) {
    return stream.map(message.stream()::equals).orElse(true)
        && sender.map(message.sender()::equals).orElse(true)
        && party.map(wanted -> wanted.matches(message)).orElse(true)
        && account
            .map(element ->
                message.transfer().map(t -> t.accounts().contains(element)).orElse(false)
                    || message
                        .ticket()
                        .filter(ticket -> TransferAccounts.isTicketOf(ticket, element))
                        .isPresent())
            .orElse(true);
  }

  /**
   * Returns whether a message passes this query's {@code filter} predicate; true if there is none.
   * The message's lifecycle stages must have been loaded, because the predicate may test them.
   */
  boolean matchesFilter(MessageRecord message) {
    return filter.isEmpty() || filter.get().test(message);
  }

  /** Returns whether a message of an unfinalized block matches all criteria. */
  boolean matchesUnfinalized(MessageRecord message) {
    return matchesFields(message)
        && matchesFilter(message)
        && (transaction.isEmpty() || transaction.equals(message.sourceTransaction()));
  }
}
