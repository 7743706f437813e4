package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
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
  private final RunTable runs;
  private final Fingerprints fingerprints;

  MessageSearch(
      StoreDatabase database, int scanMax, TokenBridges bridges, Fingerprints fingerprints) {
    this.runs = new RunTable(database);
    this.fingerprints = fingerprints;
    this.bridges = bridges;
    this.database = database;
    this.scanMax = scanMax;
  }

  /**
   * The messages that a search scans.
   *
   * @param tag the first character of continuation tokens, which identifies the kind of search, so
   *     that a token from a different kind of search is rejected
   */
  private record Listing(char tag, Scan scan) {}

  /** Passes messages to a collector, descending from the index or arrival number {@code newest}. */
  private interface Scan {
    void run(long newest, PageCollector collector) throws StoreException;
  }

  /** Reads messages by arrival number, and decodes a run only once for adjacent ones. */
  private final class ArrivalReader {
    private Optional<MessageRun> current = Optional.empty();

    Optional<IndexColumns.StoredMessage> read(long arrival) throws StoreException {
      if (current.flatMap(run -> run.atArrival(arrival)).isEmpty()) {
        current = runs.fromArrival(arrival);
      }
      return current.flatMap(run -> run.atArrival(arrival));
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
    Optional<IndexColumns.StoredMessage> stored = runs.find(stream, index);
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
    // Tokens are unsigned, so a negative number is above every message.
    listing.scan().run(before < 0 ? Long.MAX_VALUE : before - 1, collector);
    return collector.page(listing);
  }

  /** Returns those unfinalized messages that are not stored yet, up to the query's limit. */
  private List<MessageRecord> notYetStored(MessageQuery query, List<MessageRecord> unfinalized)
      throws StoreException {
    List<MessageRecord> notStored = new ArrayList<>();
    for (MessageRecord message : unfinalized) {
      if (notStored.size() < query.limit()
          && runs.find(message.stream(), message.index()).isEmpty()) {
        notStored.add(message);
      }
    }
    return notStored;
  }

  private Listing listing(MessageQuery query) {
    if (query.transaction().isPresent()) {
      return new Listing(
          't', (newest, page) -> scanTransaction(query.transaction().get(), newest, page));
    }
    if (query.sender().isPresent()) {
      return matching('s', Fingerprints.Probe.sender(query.sender().get()));
    }
    if (query.account().isPresent()) {
      return matching('c', Fingerprints.Probe.account(Bytes.wrap(query.account().get().toBytes())));
    }
    if (query.party().filter(party -> party.role() == MessageParty.Role.SENDER).isPresent()) {
      return matching('p', Fingerprints.Probe.account(query.party().get().account()));
    }
    if (query.stream().isPresent()) {
      StreamId stream = query.stream().get();
      return new Listing(
          'i',
          (newest, page) ->
              runs.scanDown(
                  stream,
                  newest,
                  stored -> page.visit(stored.message().index(), Optional.of(stored))));
    }
    if (query.party().isPresent()) {
      return matching('a', Fingerprints.Probe.anyRole(query.party().get().account()));
    }
    return new Listing(
        'a',
        (newest, page) ->
            runs.scanNewest(newest, stored -> page.visit(stored.arrival(), Optional.of(stored))));
  }

  private Listing matching(char tag, Fingerprints.Probe probe) {
    return new Listing(
        tag,
        (newest, page) -> {
          ArrivalReader reader = new ArrivalReader();
          long arrival = firstMatch(probe, newest);
          while (arrival > 0 && page.visit(arrival, reader.read(arrival))) {
            arrival = fingerprints.previous(probe, arrival - 1);
          }
        });
  }

  /** Skips the messages that have fingerprints already, but are still in the pending batch. */
  private long firstMatch(Fingerprints.Probe probe, long newest) throws StoreException {
    return fingerprints.previous(probe, Math.min(newest, runs.lastArrival()));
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
   * Scans the messages that a transaction sent, merged with those that it moved to a later stage,
   * most recently indexed first.
   */
  private void scanTransaction(Hash32 transaction, long newest, PageCollector collector)
      throws StoreException {
    NavigableMap<Long, IndexColumns.StoredMessage> staged = stagedBy(transaction);
    Fingerprints.Probe probe = Fingerprints.Probe.transaction(transaction);
    ArrivalReader reader = new ArrivalReader();
    long sent = firstMatch(probe, newest);
    long arrival = Math.max(sent, Objects.requireNonNullElse(staged.floorKey(newest), 0L));
    while (arrival > 0) {
      Optional<IndexColumns.StoredMessage> stored = Optional.ofNullable(staged.get(arrival));
      if (stored.isEmpty()) {
        stored =
            reader
                .read(arrival)
                .filter(
                    found -> found.message().sourceTransaction().equals(Optional.of(transaction)));
      }
      if (!collector.visit(arrival, stored)) {
        return;
      }
      if (arrival == sent) {
        sent = fingerprints.previous(probe, arrival - 1);
      }
      arrival = Math.max(sent, Objects.requireNonNullElse(staged.lowerKey(arrival), 0L));
    }
  }

  /**
   * Returns the messages whose stages name a transaction, by arrival number. It loads up to {@code
   * scanMax} of them; any further ones are not found.
   */
  private NavigableMap<Long, IndexColumns.StoredMessage> stagedBy(Hash32 transaction)
      throws StoreException {
    NavigableMap<Long, IndexColumns.StoredMessage> rows = new TreeMap<>();
    Bytes prefix = Bytes.wrap(transaction.toBytes());
    byte[] end =
        Bytes.concatenate(prefix, Bytes.repeat((byte) 0xff, StoreKeys.SEQUENCE_BYTES + 1))
            .toArrayUnsafe();
    database.scan(
        IndexColumns.TRANSACTION,
        prefix.toArrayUnsafe(),
        end,
        range -> {
          byte[] key = Bytes.wrap(range.key()).slice(prefix.size()).toArray();
          long first = StoreKeys.numberAtEnd(key);
          long last = StoreKeys.numberAtEnd(range.value());
          runs.scan(
              StoreKeys.streamOf(key),
              first,
              last,
              run -> {
                long to = Math.min(last, run.last());
                for (long at = Math.max(first, run.first());
                    at <= to && rows.size() < scanMax;
                    at++) {
                  IndexColumns.StoredMessage stored = run.get(at);
                  rows.put(stored.arrival(), stored);
                }
                return rows.size() < scanMax;
              });
          return rows.size() < scanMax;
        });
    return rows;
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
            : localDelay(stream, index, stages).or(() -> payer.flatMap(StageRange::delay));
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

  /**
   * Returns a transfer's delay on the local chain. The read of the latest blocks can miss a delay
   * or its release, which the finalized blocks then supply.
   */
  private static Optional<TransferDelay> localDelay(StreamId stream, long index, StageTable stages)
      throws StoreException {
    Optional<TransferDelay> latest =
        stages.find(stream, StageTable.DELAY, index).flatMap(StageRange::delay);
    return stages
        .find(stream, StageTable.FINAL_DELAY, index)
        .flatMap(StageRange::delay)
        .filter(finalized -> latest.isEmpty() || finalized.state() == TransferDelay.State.RELEASED)
        .or(() -> latest);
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
    Optional<IndexColumns.StoredMessage> stored = runs.find(stream, index);
    return stored.isPresent() && hasKeepFlag(stored.get().message());
  }

  /** Implements {@link MessageIndex#facts}. */
  List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    StageTable stages = new StageTable(database);
    // These are read in the reverse order of their writes, so a receipt never lacks its delay.
    Optional<StageRange> receipt = stages.find(stream, StageTable.FINAL_RECEIPT, index);
    if (receipt.isPresent()
        && !receipt.get().outcome(index).equals(Optional.of(Outcome.EXECUTED))
        && unhandledResponse(stream, index, stages).isPresent()) {
      receipt = Optional.empty();
    }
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
        runs.find(stream, index).flatMap(stored -> stored.message().sourceTransaction());
    if (sent.isEmpty() || transaction.isEmpty()) {
      return List.of();
    }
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
