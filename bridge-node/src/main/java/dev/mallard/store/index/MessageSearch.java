package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The read side of the message index. A search scans the messages of the transaction, account or
 * stream that its query names, in that order of preference. If the query has no indexed criterion,
 * it scans all messages. It goes from newest to oldest, and checks the query's other criteria on
 * each record. It stops after {@code scanMax} records ([G-4]), so a page may be short or empty and
 * still have a continuation token.
 */
final class MessageSearch {
  private final StoreDatabase database;
  private final int scanMax;
  private final TokenBridges bridges;
  private final PartyFingerprints fingerprints = new PartyFingerprints();

  MessageSearch(StoreDatabase database, int scanMax, TokenBridges bridges) {
    this.bridges = bridges;
    this.database = database;
    this.scanMax = scanMax;
  }

  /**
   * The key range that a search scans.
   *
   * @param prefix the bytes with which all keys of the range begin; the rest of a key is a number
   *     that orders the messages
   * @param tag the first character of continuation tokens, which identifies the kind of search, so
   *     that a token from a different kind of search is rejected
   */
  private record Listing(Family family, Bytes prefix, char tag) {
    byte[] key(long number) {
      return StoreKeys.numbered(prefix, number);
    }
  }

  /** Collects one page of results during a scan. */
  private final class PageCollector {
    private final MessageQuery query;
    private final StageTable stages = new StageTable(database);
    private final List<MessageRecord> found = new ArrayList<>();
    private int scanned;
    private long last;
    private boolean isEnded = true;

    PageCollector(MessageQuery query, long before, List<MessageRecord> newest) {
      this.query = query;
      this.last = before;
      this.found.addAll(newest);
    }

    /**
     * Adds a scanned message to the page if it matches the query. Returns false, without examining
     * the message, if the page is full or the scan limit is reached.
     */
    boolean visit(long number, Optional<IndexColumns.StoredMessage> stored) throws StoreException {
      if (found.size() == query.limit() || scanned == scanMax) {
        isEnded = false;
        return false;
      }
      scanned++;
      last = number;
      Optional<MessageRecord> match =
          stored.isEmpty()
              ? Optional.empty()
              : Optional.of(confirmed(stored.get().message(), stages)).filter(query::matchesFields);
      if (match.isPresent()) {
        MessageRecord message = withStages(match.get(), stages);
        if (query.matchesFilter(message)) {
          found.add(message);
        }
      }
      return true;
    }

    MessageIndex.Page page(Listing listing) {
      return new MessageIndex.Page(
          found,
          isEnded ? Optional.empty() : Optional.of(listing.tag() + Long.toUnsignedString(last)));
    }
  }

  Optional<MessageRecord> find(StreamId stream, long index) throws StoreException {
    Optional<IndexColumns.StoredMessage> stored = readMessage(StoreKeys.numbered(stream, index));
    StageTable stages = new StageTable(database);
    return stored.isEmpty()
        ? Optional.empty()
        : Optional.of(withStages(confirmed(stored.get().message(), stages), stages));
  }

  /**
   * Removes the transfer from a message whose application may not be the TokenBridge. While that is
   * unknown, as after a restart, a stored delay or refund owner proves the transfer.
   */
  private MessageRecord confirmed(MessageRecord stored, StageTable stages) throws StoreException {
    if (stored.ticket().isEmpty() || bridges.isSenderOf(stored)) {
      return stored;
    }
    MessageRecord known = withStages(stored, stages);
    return known.status().delay().isPresent() || !known.accounts().refundTo().isEmpty()
        ? stored
        : stored.withTransfer(Optional.empty(), TransferAccounts.NONE);
  }

  /**
   * Returns one page of the messages that match a query.
   *
   * @param unfinalized the matching messages of unfinalized blocks, newest first; those that are
   *     not stored yet are listed at the start of the first page, as far as they fit
   */
  MessageIndex.Page search(MessageQuery query, List<MessageRecord> unfinalized)
      throws StoreException {
    if (query.limit() < 1 || query.limit() > MessageQuery.LIMIT_MAX) {
      throw new IllegalArgumentException(
          "limit is " + query.limit() + ", must be 1 to " + MessageQuery.LIMIT_MAX);
    }
    Listing listing = listing(query);
    long before = query.before().map(token -> parseToken(listing, token)).orElse(-1L);
    PageCollector collector =
        new PageCollector(
            query, before, query.before().isEmpty() ? notYetStored(query, unfinalized) : List.of());
    if (query.transaction().isPresent()) {
      scanTransaction(query.transaction().get(), before, collector);
    } else if (query.party().isPresent() && listing.family() == IndexColumns.ARRIVAL) {
      scanCandidates(query.party().get().account(), before, collector);
    } else if (listing.family() == IndexColumns.SENDER && query.sender().isEmpty()) {
      scanWithTickets(listing, before, collector);
    } else {
      database.scanDown(
          listing.family(),
          listing.key(before),
          listing.key(0),
          row -> {
            long number = StoreKeys.numberAtEnd(row.key());
            return listing.family() == IndexColumns.MESSAGE
                ? collector.visit(number, Optional.of(IndexColumns.MESSAGE.decode(database, row)))
                : collector.visit(number, readMessage(row.value()));
          });
    }
    return collector.page(listing);
  }

  /**
   * Scans an account's messages together with those whose ticket begins like its address, newest
   * first.
   */
  private void scanWithTickets(Listing account, long before, PageCollector collector)
      throws StoreException {
    // A key begins with the length of the address.
    Listing prefixed =
        bySender(
            IndexColumns.sender(TransferAccounts.prefix(account.prefix().slice(1)), 0),
            account.tag());
    NavigableMap<Long, byte[]> waiting = new TreeMap<>();
    database.scanDown(
        IndexColumns.SENDER,
        prefixed.key(before),
        prefixed.key(0),
        row -> {
          waiting.put(StoreKeys.numberAtEnd(row.key()), row.value());
          return waiting.size() <= scanMax;
        });
    database.scanDown(
        IndexColumns.SENDER,
        account.key(before),
        account.key(0),
        row -> {
          long arrival = StoreKeys.numberAtEnd(row.key());
          waiting.put(arrival, row.value());
          return drain(waiting.tailMap(arrival, true), collector);
        });
    boolean _ = drain(waiting, collector);
  }

  /** Removes and visits messages, newest first, and returns false when the page has ended. */
  private boolean drain(NavigableMap<Long, byte[]> keys, PageCollector collector)
      throws StoreException {
    for (var row = keys.pollLastEntry(); row != null; row = keys.pollLastEntry()) {
      if (!collector.visit(row.getKey(), readMessage(row.getValue()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns those unfinalized messages that are not stored yet, up to the query's limit. */
  private List<MessageRecord> notYetStored(MessageQuery query, List<MessageRecord> unfinalized)
      throws StoreException {
    List<MessageRecord> notStored = new ArrayList<>();
    for (MessageRecord message : unfinalized) {
      if (notStored.size() < query.limit()
          && readMessage(StoreKeys.numbered(message.stream(), message.index())).isEmpty()) {
        notStored.add(message);
      }
    }
    return notStored;
  }

  private static Listing listing(MessageQuery query) {
    if (query.transaction().isPresent()) {
      return new Listing(IndexColumns.TRANSACTION, Bytes.EMPTY, 't');
    }
    if (query.sender().isPresent()) {
      return bySender(IndexColumns.sender(query.sender().get(), 0), 's');
    }
    if (query.account().isPresent()) {
      return bySender(IndexColumns.sender(Bytes.wrap(query.account().get().toBytes()), 0), 'c');
    }
    if (query.party().filter(party -> party.role() == MessageParty.Role.SENDER).isPresent()) {
      return bySender(IndexColumns.sender(query.party().get().account(), 0), 'p');
    }
    if (query.stream().isPresent()) {
      return new Listing(
          IndexColumns.MESSAGE, Bytes.wrap(StoreKeys.stream(query.stream().get())), 'i');
    }
    return new Listing(IndexColumns.ARRIVAL, Bytes.EMPTY, 'a');
  }

  private static Listing bySender(byte[] first, char tag) {
    return new Listing(IndexColumns.SENDER, Bytes.wrap(first, 0, first.length - Long.BYTES), tag);
  }

  private static long parseToken(Listing listing, String token) {
    try {
      if (token.length() > 1 && token.charAt(0) == listing.tag()) {
        return Long.parseUnsignedLong(token.substring(1));
      }
    } catch (NumberFormatException invalid) {
      // Fall through: every invalid token gets the same IllegalArgumentException.
    }
    throw new IllegalArgumentException("'before' is not a cursor that this query returned");
  }

  /**
   * Scans all messages, newest first, skipping those whose cached sender and recipient hashes rule
   * out the account.
   */
  private void scanCandidates(Bytes account, long before, PageCollector collector)
      throws StoreException {
    byte[] from = IndexColumns.arrival(0);
    byte[] to = IndexColumns.arrival(before);
    long newest = database.lastNumber(IndexColumns.ARRIVAL, from, to).orElse(0);
    long oldest = database.firstNumber(IndexColumns.ARRIVAL, from, to).orElse(1);
    long arrival = fingerprints.nextCandidate(account, newest, oldest);
    while (arrival >= oldest) {
      Optional<byte[]> key = database.get(IndexColumns.ARRIVAL, IndexColumns.arrival(arrival));
      Optional<IndexColumns.StoredMessage> stored =
          key.isEmpty() ? Optional.empty() : readMessage(key.get());
      fingerprints.put(arrival, stored.map(IndexColumns.StoredMessage::message));
      if (!collector.visit(arrival, stored)) {
        return;
      }
      arrival = fingerprints.nextCandidate(account, arrival - 1, oldest);
    }
  }

  /**
   * Scans the messages of a transaction, most recently indexed first. It loads up to {@code
   * scanMax} of them into memory for sorting; any further ones are not found.
   */
  private void scanTransaction(Hash32 transaction, long before, PageCollector collector)
      throws StoreException {
    List<IndexColumns.StoredMessage> rows = new ArrayList<>();
    Bytes prefix = Bytes.wrap(transaction.toBytes());
    byte[] end =
        Bytes.concatenate(prefix, Bytes.repeat((byte) 0xff, StoreKeys.SEQUENCE_BYTES + 1))
            .toArrayUnsafe();
    database.scan(
        IndexColumns.TRANSACTION,
        prefix.toArrayUnsafe(),
        end,
        range -> {
          byte[] first = Bytes.wrap(range.key()).slice(prefix.size()).toArray();
          long last = StoreKeys.numberAtEnd(range.value());
          database.scan(
              IndexColumns.MESSAGE,
              first,
              StoreKeys.numbered(StoreKeys.streamOf(first), last + 1),
              row -> {
                rows.add(IndexColumns.MESSAGE.decode(database, row));
                return rows.size() < scanMax;
              });
          return rows.size() < scanMax;
        });
    rows.sort(Comparator.comparingLong(IndexColumns.StoredMessage::arrival).reversed());
    for (IndexColumns.StoredMessage row : rows) {
      if (Long.compareUnsigned(row.arrival(), before) < 0
          && !collector.visit(row.arrival(), Optional.of(row))) {
        return;
      }
    }
  }

  private Optional<IndexColumns.StoredMessage> readMessage(byte[] key) throws StoreException {
    return IndexColumns.MESSAGE.get(database, key);
  }

  /**
   * Returns a stored message with its lifecycle stages and outcome filled in. If both a receipt and
   * an execution record give an outcome, the receipt wins, because it is certified. For a retryable
   * message the execution record wins, because the receipt covers only the first attempt.
   */
  private static MessageRecord withStages(MessageRecord stored, StageTable stages)
      throws StoreException {
    StreamId stream = stored.stream();
    long index = stored.index();
    Optional<StageRange> sent = stages.stage(stream, MessageStage.SENT, index);
    Optional<StageRange> seen = stages.stage(stream, MessageStage.EXECUTED, index);
    Optional<StageRange> retried = retried(stored, stages);
    Optional<StageRange> executed =
        seen.isEmpty() || retried.isPresent()
            ? retried
            : stages.find(stream, StageTable.FINAL, index).or(() -> seen);
    Optional<StageRange> receipt = stages.stage(stream, MessageStage.RECEIPT, index);
    Optional<StageRange> first = hasKeepFlag(stored) ? executed : receipt;
    Optional<Outcome> outcome =
        first
            .flatMap(range -> range.outcome(index))
            .or(() -> receipt.flatMap(range -> range.outcome(index)))
            .or(() -> executed.flatMap(range -> range.outcome(index)));
    // A delay that remote nodes reported is in the execution record if the transfer was executed
    // (a payout on the destination), and otherwise in the receipt record (a refund on the source).
    Optional<StageRange> payer = outcome.equals(Optional.of(Outcome.EXECUTED)) ? executed : receipt;
    Optional<TransferDelay> delay =
        stored.transfer().isEmpty()
            ? Optional.empty()
            : stages
                .find(stream, StageTable.DELAY, index)
                .or(() -> payer)
                .flatMap(StageRange::delay);
    return stored
        .withTransfer(stored.transfer(), stages.accounts(stored))
        .with(
            stored.sourceTransaction().or(() -> sent.flatMap(StageRange::transaction)),
            new MessageOutcome(
                executed.flatMap(StageRange::transaction),
                receipt.flatMap(StageRange::transaction),
                outcome,
                stages.reason(stream, index),
                delay,
                receipt.isEmpty() ? Optional.empty() : unhandledResponse(stream, index, stages),
                stages.times(stream, index)));
  }

  private static Optional<MessageId> unhandledResponse(
      StreamId stream, long index, StageTable stages) throws StoreException {
    return stages
        .find(stream, StageTable.UNHANDLED_RESPONSE, index)
        .filter(answer -> answer.note().getLong(0) != 0)
        .map(answer -> new MessageId(stream.reverse(), answer.note().getLong(0)));
  }

  private static Optional<StageRange> retried(MessageRecord stored, StageTable stages)
      throws StoreException {
    return hasKeepFlag(stored)
        ? stages.find(stored.stream(), StageTable.RETRIED, stored.index())
        : Optional.empty();
  }

  private static boolean hasKeepFlag(MessageRecord stored) {
    return stored.has(OutboxEntry.KEEP);
  }

  /** Implements {@link MessageIndex#isRetryable}. */
  boolean isRetryable(StreamId stream, long index) throws StoreException {
    Optional<IndexColumns.StoredMessage> stored = readMessage(StoreKeys.numbered(stream, index));
    return stored.isPresent() && hasKeepFlag(stored.get().message());
  }

  /** Implements {@link MessageIndex#facts}. */
  List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    StageTable stages = new StageTable(database);
    Optional<TransferDelay> delay =
        stages.find(stream, StageTable.FINAL_DELAY, index).flatMap(StageRange::delay);
    Optional<StageRange> retried =
        stages.find(stream, StageTable.RETRIED, index).filter(retry -> !retry.note().isEmpty());
    Optional<StageRange> executed =
        retried.isPresent() ? retried : stages.find(stream, StageTable.FINAL, index);
    if (executed.isPresent()) {
      StageRange block = executed.get();
      Optional<Bytes> reason =
          retried.isPresent() ? Optional.empty() : stages.reason(stream, index);
      return fact(block, block.transaction(), block.outcome(index), reason, delay).toList();
    }
    Optional<StageRange> sent = stages.stage(stream, MessageStage.SENT, index);
    Optional<Hash32> transaction =
        readMessage(StoreKeys.numbered(stream, index))
            .flatMap(stored -> stored.message().sourceTransaction());
    if (sent.isEmpty() || transaction.isEmpty()) {
      return List.of();
    }
    Optional<StageRange> receipt = stages.find(stream, StageTable.FINAL_RECEIPT, index);
    return Stream.concat(
            fact(sent.get(), transaction, Optional.empty(), Optional.empty(), Optional.empty()),
            receipt.stream()
                .flatMap(block ->
                    fact(block, block.transaction(), Optional.empty(), Optional.empty(), delay)))
        .toList();
  }

  private static Stream<EntryFact> fact(
      StageRange block,
      Optional<Hash32> transaction,
      Optional<Outcome> outcome,
      Optional<Bytes> reason,
      Optional<TransferDelay> delay) {
    long seconds = TimeUnit.MILLISECONDS.toSeconds(block.wallMillis());
    return transaction.stream()
        .map(tx -> new EntryFact(tx, seconds, outcome, reason.orElse(Bytes.EMPTY), delay));
  }

  /**
   * Returns a stream's transfers that are still delayed, by message index. Only the newest {@code
   * scanMax} delay records are examined.
   */
  Map<Long, TransferDelay> delayed(StreamId stream, boolean isFinal) throws StoreException {
    return newest(
        new StageTable.StreamKind(stream, isFinal ? StageTable.FINAL_DELAY : StageTable.DELAY),
        range -> range.delay().filter(TransferDelay::isOpen));
  }

  /**
   * Implements {@link MessageIndex#unhandledResponses}. Only the newest {@code scanMax} records of
   * unhandled responses are examined.
   */
  Map<Long, Long> unhandledResponses(StreamId stream) throws StoreException {
    return newest(
        new StageTable.StreamKind(stream, StageTable.UNHANDLED_RESPONSE),
        range -> Optional.of(range.note().getLong(0)).filter(entry -> entry != 0));
  }

  private <T> Map<Long, T> newest(
      StageTable.StreamKind kind, Function<StageRange, Optional<T>> value) throws StoreException {
    StageTable stages = new StageTable(database);
    Map<Long, T> found = new TreeMap<>();
    int[] seen = {0};
    database.scanDown(
        IndexColumns.STAGE,
        kind.key(-1),
        kind.key(0),
        row -> {
          StageRange range = stages.decode(row);
          value.apply(range).ifPresent(result -> found.put(range.first(), result));
          return ++seen[0] < scanMax;
        });
    return found;
  }
}
