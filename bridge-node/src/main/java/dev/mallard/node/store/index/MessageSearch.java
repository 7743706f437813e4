package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageOutcome.Finality;
import dev.mallard.node.store.index.rows.Position;
import dev.mallard.node.store.index.rows.Term;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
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
  private static final int UNPARSED_MAX = 100_000;

  private final StoreDatabase database;
  private final int scanMax;
  private final TokenBridges bridges;
  private final RunTable runs;
  private final RsmId local;

  MessageSearch(StoreDatabase database, int scanMax, TokenBridges bridges, RsmId local) {
    this.runs = new RunTable(database);
    this.local = local;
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
  private record Listing(char tag, MessageScan scan) {}

  Optional<MessageRecord> find(StreamId stream, long index) throws StoreException {
    Optional<MessageRecord> stored = runs.find(stream, index);
    StageTable stages = new StageTable(database);
    return stored.isEmpty()
        ? Optional.empty()
        : Optional.of(withStages(confirmed(stored.get(), stages), stages));
  }

  /** Implements {@link MessageIndex#unparsedBundles}. */
  List<Long> unparsedBundles(StreamId stream) throws StoreException {
    SequencedSet<Long> sequences = new LinkedHashSet<>();
    runs.scan(
        stream,
        0,
        Long.MAX_VALUE,
        run -> {
          if (run.messages().stream().anyMatch(this::lacksTransfer)
              && sequences.add(run.messages().getFirst().sequence())
              && sequences.size() > UNPARSED_MAX) {
            sequences.removeFirst();
          }
          return true;
        });
    return List.copyOf(sequences);
  }

  private boolean lacksTransfer(MessageRecord stored) {
    return stored.transfer().isEmpty()
        && (bridges.isSenderOf(stored) || bridges.withListing(stored).isOfListedRoute());
  }

  /**
   * Returns a stored message without its transfer if the sender is an unlisted token route, or an
   * Algorand application that may not be the TokenBridge. While the TokenBridge's address is
   * unknown, as after a restart, a stored delay or refund account proves that the transfer is real.
   */
  private MessageRecord confirmed(MessageRecord stored, StageTable stages) throws StoreException {
    if (stored.ticket().isEmpty() || bridges.isSenderOf(stored)) {
      return bridges.withListing(stored);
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
    Position last = query.before().map(token -> parseToken(listing, token)).orElse(Position.END);
    List<MessageRecord> found =
        notYetStored(query, query.before().isEmpty() ? unfinalized : List.of());
    StageTable stages = new StageTable(database);
    Optional<MessageScan.Hit> hit = listing.scan().before(last);
    for (int scanned = 0;
        hit.isPresent() && found.size() < query.limit() && scanned < scanMax;
        scanned++) {
      MessageRecord stored = confirmed(hit.get().message(), stages);
      if (query.matchesFields(stored)) {
        Optional.of(withStages(stored, stages)).filter(query::matchesFilter).ifPresent(found::add);
      }
      last = hit.get().position();
      hit = listing.scan().before(last);
    }
    return new MessageIndex.Page(
        found, hit.isEmpty() ? Optional.empty() : Optional.of(listing.tag() + last.token()));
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

  private Listing listing(MessageQuery query) throws StoreException {
    MessageScan scan = new MessageScan(database);
    if (query.transaction().isPresent()) {
      return new Listing('t', scan.transaction(query.transaction().get(), scanMax));
    }
    if (query.sender().isPresent()) {
      return new Listing('s', scan.matching(List.of(Term.account(query.sender().get()))));
    }
    if (query.account().isPresent()) {
      return new Listing(
          'c', scan.matching(withTickets(Bytes.wrap(query.account().get().toBytes()))));
    }
    if (query.party().filter(party -> party.role() == MessageParty.Role.SENDER).isPresent()) {
      return new Listing('p', scan.matching(withTickets(query.party().get().account())));
    }
    if (query.stream().isPresent()) {
      return new Listing('i', scan.stream(query.stream().get()));
    }
    if (query.party().isPresent()) {
      List<Term> terms = new ArrayList<>(withTickets(query.party().get().account()));
      terms.add(Term.recipient(query.party().get().account()));
      return new Listing('a', scan.matching(terms));
    }
    return new Listing('a', scan.all());
  }

  private static List<Term> withTickets(Bytes account) {
    return List.of(Term.account(account), Term.account(TransferAccounts.prefix(account)));
  }

  private static Position parseToken(Listing listing, String token) {
    try {
      if (token.length() > 1 && token.charAt(0) == listing.tag()) {
        return Position.parse(token.substring(1));
      }
    } catch (IllegalArgumentException invalid) {
      // Fall through: every invalid token gets the same IllegalArgumentException.
    }
    throw new IllegalArgumentException("'before' is not a cursor that this query returned");
  }

  /**
   * Returns a stored message with its lifecycle stages and outcome filled in. If both a receipt and
   * an execution record give an outcome, the receipt wins, because it is certified. For a retryable
   * message the execution record wins, because the receipt covers only the first attempt.
   */
  private MessageRecord withStages(MessageRecord stored, StageTable stages) throws StoreException {
    StreamId stream = stored.stream();
    long index = stored.index();
    Optional<StageRange> sent = stages.stage(stream, MessageStage.SENT, index);
    Map<MessageStage, StageRange> finalized = finalized(stored, stages);
    Optional<StageRange> retried = retried(stored, stages);
    Optional<StageRange> executed =
        retried.isPresent() ? retried : best(MessageStage.EXECUTED, finalized, stored, stages);
    Optional<StageRange> receipt = best(MessageStage.RECEIPT, finalized, stored, stages);
    Map<MessageStage, Long> observed = stages.times(stream, index);
    if (executed.isEmpty()) {
      observed.remove(MessageStage.EXECUTED);
    }
    if (receipt.isEmpty()) {
      observed.remove(MessageStage.RECEIPT);
    }
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    times.putAll(observed);
    finalized.forEach((stage, range) -> times.put(stage, range.wallMillis()));
    Set<MessageStage> blockStages = EnumSet.of(MessageStage.SENT);
    blockStages.addAll(finalized.keySet());
    if (retried.filter(retry -> !retry.isFinalRetry()).isPresent()) {
      blockStages.remove(MessageStage.EXECUTED);
    }
    Optional<StageRange> first = hasKeepFlag(stored) ? executed : receipt;
    Optional<Outcome> outcome =
        first
            .flatMap(range -> range.outcome(index))
            .or(() -> receipt.flatMap(range -> range.outcome(index)))
            .or(() -> executed.flatMap(range -> range.outcome(index)));
    // A delay that remote nodes reported is in the execution record if the transfer was executed
    // (a payout on the destination), and otherwise in the receipt record (a refund on the source).
    boolean isExecuted = outcome.equals(Optional.of(Outcome.EXECUTED));
    Optional<TransferDelay> delay =
        delay(stored, isExecuted, isExecuted ? executed : receipt, stages);
    boolean isSource = stream.source().equals(local);
    // The receipt's finality matters only if the sender asked for a receipt, or the destination's
    // nodes have not reported the execution. Otherwise the receipt adds nothing to their report.
    boolean needsReceipt =
        executed.isEmpty()
            || stored.has(OutboxEntry.RECEIPT)
            || (!isExecuted && stored.has(OutboxEntry.REFUND));
    Optional<StageRange> unfinalized =
        isSource
            ? receipt.filter(_ -> needsReceipt && !blockStages.contains(MessageStage.RECEIPT))
            : executed.filter(_ -> !blockStages.contains(MessageStage.EXECUTED));
    Optional<MessageId> unhandled = Optional.empty();
    if (receipt.isPresent()) {
      unhandled = unhandledResponse(stream, index, stages);
    } else if (!isSource && outcome.isPresent() && !isExecuted) {
      // The source's nodes may have reported that the sending contract failed to handle the
      // response. They withhold the receipt until the retry, so a receipt ends that report.
      unhandled =
          Optional.of(stages.refundNote(stream, index).unhandledEntry())
              .filter(entry -> entry != 0)
              .map(entry -> new MessageId(stream.reverse(), entry));
    }
    return stored
        .withTransfer(stored.transfer(), stages.accounts(stored))
        .with(
            stored.sourceTransaction().or(() -> sent.flatMap(StageRange::transaction)),
            new MessageOutcome(
                executed.flatMap(StageRange::transaction),
                receipt.flatMap(StageRange::transaction),
                outcome,
                stages.current(stream, StageTable.REASON, index).map(StageRange::note),
                delay,
                unhandled,
                times,
                blockStages,
                observed,
                isResponseHandled(stream, index, stages)
                    || wasHandledBeforeUpgrade(stream, index, stages),
                finality(stored, unfinalized, delay, stages),
                stored.transfer().isPresent() || stored.isOfListedRoute()
                    ? refund(stream, index, stages)
                    : Refund.NONE));
  }

  /**
   * Returns the finalized state of a transfer's refund. On the source chain, a delay of the
   * transfer's tokens can only be that of its refund, so the state can follow from the delay.
   */
  Refund refund(StreamId stream, long index, StageTable stages) throws StoreException {
    Refund noted = stages.refundNote(stream, index).refund();
    if (noted == Refund.PAID || !stream.source().equals(local)) {
      return noted;
    }
    return finalDelay(stream, index, stages)
        .map(delay ->
            switch (delay.state()) {
              case LIMIT, PAUSE -> Refund.DELAYED;
              case RELEASED -> Refund.PAID;
              case CANCELLED -> Refund.NONE;
            })
        .orElse(noted);
  }

  private Optional<TransferDelay> finalDelay(StreamId stream, long index, StageTable stages)
      throws StoreException {
    return stages
        .find(stream, StageTable.FINAL_DELAY, index)
        .flatMap(StageRange::delay)
        .filter(delay -> bridges.isCurrent(local, delay));
  }

  /**
   * Returns the finality of a message's result.
   *
   * @param outcome the deciding local delivery, retry or receipt, unless it is known to be
   *     finalized
   * @param delay the delay that the message shows
   */
  private static Finality finality(
      MessageRecord stored,
      Optional<StageRange> outcome,
      Optional<TransferDelay> delay,
      StageTable stages)
      throws StoreException {
    StreamId stream = stored.stream();
    long index = stored.index();
    Optional<Long> delayBlock = Optional.empty();
    if (delay.isPresent()
        && !delay.equals(
            stages.find(stream, StageTable.FINAL_DELAY, index).flatMap(StageRange::delay))) {
      delayBlock =
          stages
              .current(stream, StageTable.DELAY, index)
              .filter(latest -> latest.delay().equals(delay))
              .map(latest -> latest.unfinalizedBlock(StageTable.DELAY));
    }
    return Stream.concat(outcome.map(StageRange::block).stream(), delayBlock.stream())
        .max(Long::compare)
        .map(block -> block > 0 ? Finality.UNFINALIZED : Finality.UNRECORDED)
        .orElse(Finality.FINALIZED);
  }

  /** Returns a message's execution and receipt, as far as they are in finalized blocks. */
  private Map<MessageStage, StageRange> finalized(MessageRecord stored, StageTable stages)
      throws StoreException {
    StreamId stream = stored.stream();
    long index = stored.index();
    Map<MessageStage, StageRange> found = new EnumMap<>(MessageStage.class);
    // Remote nodes report only finalized blocks, so a stage that they reported counts as finalized.
    MessageStage remote =
        stream.source().equals(local) ? MessageStage.EXECUTED : MessageStage.RECEIPT;
    stages
        .stage(stream, remote, index)
        .filter(range -> range.transaction().isPresent())
        .ifPresent(range -> found.put(remote, range));
    stages
        .find(stream, StageTable.FINAL, index)
        .ifPresent(range -> found.put(MessageStage.EXECUTED, range));
    retried(stored, stages)
        .filter(StageRange::isFinalRetry)
        .ifPresent(range -> found.put(MessageStage.EXECUTED, range));
    stages
        .find(stream, StageTable.FINAL_RECEIPT, index)
        .ifPresent(range -> found.put(MessageStage.RECEIPT, range));
    return found;
  }

  private static Optional<StageRange> best(
      MessageStage stage,
      Map<MessageStage, StageRange> finalized,
      MessageRecord stored,
      StageTable stages)
      throws StoreException {
    StageRange range = finalized.get(stage);
    return range == null
        ? stages.stage(stored.stream(), stage, stored.index())
        : Optional.of(range);
  }

  private Optional<TransferDelay> delay(
      MessageRecord stored, boolean isExecuted, Optional<StageRange> payer, StageTable stages)
      throws StoreException {
    // A transfer that was indexed before its TokenBridge was known can be delayed too.
    boolean isUnknownPayout = isExecuted && bridges.of(stored.stream()).isEmpty();
    if (stored.transfer().isEmpty()
        && stored.route() == MessageRecord.Route.NONE
        && !bridges.isSenderOf(stored)
        && !isUnknownPayout) {
      return Optional.empty();
    }
    RsmId holder = isExecuted ? stored.stream().destination() : stored.stream().source();
    Optional<TransferDelay> reported =
        payer.flatMap(StageRange::delay).filter(delay -> belongsTo(stored, holder, delay));
    // On the source chain, an executed transfer's delay is that of a refund after a cancelled
    // payout. Ignore it, so that the refund's release is not taken for the payout.
    return isExecuted && stored.stream().source().equals(local)
        ? reported
        : localDelay(stored, stages).or(() -> reported);
  }

  /** Returns whether a delayed payout or refund is held by the message's contract on a chain. */
  private static boolean belongsTo(MessageRecord message, RsmId chain, TransferDelay delay) {
    return switch (message.route()) {
      case NONE -> !delay.isOfRoute();
      case LISTED -> message.contractOn(chain).filter(delay::isOf).isPresent();
      case UNLISTED -> delay.state() == TransferDelay.State.RELEASED;
    };
  }

  /**
   * Returns whether a release up to 0.3.0 has recorded the message's response as handled. Those
   * releases store a response as a receipt for one message, without a block number, and mark it
   * only if it needs a retry. Their refunds must stay known even if the chain has pruned them.
   */
  private static boolean wasHandledBeforeUpgrade(StreamId stream, long index, StageTable stages)
      throws StoreException {
    return stages
            .find(stream, StageTable.FINAL_RECEIPT, index)
            .filter(receipt -> receipt.block() == 0 && receipt.first() == receipt.last())
            .isPresent()
        && unhandledResponse(stream, index, stages).isEmpty();
  }

  private static boolean isResponseHandled(StreamId stream, long index, StageTable stages)
      throws StoreException {
    return stages.find(stream, StageTable.HANDLED_RESPONSE, index).isPresent();
  }

  /**
   * Returns whether the response to a failed message needs a retry, or may be in a block that is
   * not read yet. A receipt without a block number rules out the latter: it comes from an earlier
   * release or from other nodes, and those record the response before the receipt.
   */
  private boolean isResponseOpen(StreamId stream, long index, StageRange receipt, StageTable stages)
      throws StoreException {
    return unhandledResponse(stream, index, stages).isPresent()
        || (receipt.block() > 0
            && !isResponseHandled(stream, index, stages)
            && runs.find(stream, index)
                .filter(stored -> stored.transfer().isPresent() && stored.isAnswered())
                .isPresent());
  }

  /**
   * Returns a transfer's delay on the local chain. The read of the latest blocks can miss a delay
   * or its release, which the finalized blocks then supply.
   */
  private Optional<TransferDelay> localDelay(MessageRecord stored, StageTable stages)
      throws StoreException {
    Optional<TransferDelay> latest =
        stages
            .current(stored.stream(), StageTable.DELAY, stored.index())
            .flatMap(StageRange::delay)
            .filter(delay -> bridges.isCurrent(local, delay) && belongsTo(stored, local, delay));
    return finalDelay(stored.stream(), stored.index(), stages)
        .filter(delay -> belongsTo(stored, local, delay))
        .filter(finalized -> latest.isEmpty() || finalized.state() == TransferDelay.State.RELEASED)
        .or(() -> latest);
  }

  private static Optional<MessageId> unhandledResponse(
      StreamId stream, long index, StageTable stages) throws StoreException {
    return stages
        .current(stream, StageTable.UNHANDLED_RESPONSE, index)
        .filter(answer -> answer.note().getLong(0) != 0)
        .map(answer -> new MessageId(stream.reverse(), answer.note().getLong(0)));
  }

  private static Optional<StageRange> retried(MessageRecord stored, StageTable stages)
      throws StoreException {
    if (!hasKeepFlag(stored)) {
      return Optional.empty();
    }
    Optional<StageRange> retry =
        stages.current(stored.stream(), StageTable.RETRIED, stored.index());
    return retry.isPresent()
        ? retry
        : stages.current(stored.stream(), StageTable.UNFINALIZED_RETRY, stored.index());
  }

  private static boolean hasKeepFlag(MessageRecord stored) {
    return stored.has(OutboxEntry.KEEP);
  }

  /** Implements {@link MessageIndex#facts}. */
  List<EntryFact> facts(StreamId stream, long index) throws StoreException {
    StageTable stages = new StageTable(database);

    Optional<StageRange> receipt = stages.find(stream, StageTable.FINAL_RECEIPT, index);
    if (receipt.isPresent()
        && !receipt.get().outcome(index).equals(Optional.of(Outcome.EXECUTED))
        && isResponseOpen(stream, index, receipt.get(), stages)) {
      receipt = Optional.empty();
    }
    Optional<TransferDelay> delay = finalDelay(stream, index, stages);
    Optional<StageRange> retried =
        stages.find(stream, StageTable.RETRIED, index).filter(StageRange::isFinalRetry);
    Optional<StageRange> executed =
        retried.isPresent() ? retried : stages.find(stream, StageTable.FINAL, index);
    if (executed.isPresent()) {
      StageRange block = executed.get();
      Optional<Bytes> reason =
          retried.isPresent() ? Optional.empty() : stages.finalReason(stream, index);
      return fact(block, block.transaction(), block.outcome(index), reason, delay).toList();
    }
    Optional<StageRange> sent = stages.stage(stream, MessageStage.SENT, index);
    Optional<Hash32> transaction =
        runs.find(stream, index)
            .flatMap(MessageRecord::sourceTransaction)
            // Other local nodes may have reported the source transaction. Use it only for an
            // outgoing message, because an incoming one was not sent on this chain.
            .or(() ->
                sent.filter(_ -> stream.source().equals(local)).flatMap(StageRange::transaction));
    if (sent.isEmpty() || transaction.isEmpty()) {
      return List.of();
    }
    // Leave out the delayed refund of an executed transfer, which follows a cancelled payout. Nodes
    // of release 0.5.0 omit it, and peers accept a status only from equal reports.
    boolean isExecuted =
        receipt.flatMap(block -> block.outcome(index)).equals(Optional.of(Outcome.EXECUTED));
    Optional<TransferDelay> refund = delay.filter(_ -> !isExecuted);
    return Stream.concat(
            fact(sent.get(), transaction, Optional.empty(), Optional.empty(), Optional.empty()),
            receipt.stream()
                .flatMap(block ->
                    fact(block, block.transaction(), Optional.empty(), Optional.empty(), refund)))
        .toList();
  }

  /** Implements {@link MessageIndex#finalReceipt}. */
  Optional<MessageIndex.FinalReceipt> finalReceipt(StreamId stream, long index)
      throws StoreException {
    StageTable stages = new StageTable(database);
    StageRange receipt = stages.find(stream, StageTable.FINAL_RECEIPT, index).orElse(null);
    if (receipt == null) {
      return Optional.empty();
    }
    OptionalLong response =
        isResponseHandled(stream, index, stages)
            ? OptionalLong.of(0)
            : stages.finalized(stream, StageTable.UNHANDLED_RESPONSE, index).stream()
                .mapToLong(unhandled -> unhandled.note().getLong(0))
                .filter(entry -> entry != 0)
                .findAny();
    Optional<TransferDelay> delay = finalDelay(stream, index, stages);
    // Report revert data only from a response on the local chain. Other revert data came from
    // remote nodes, which not every local node has asked, so the local nodes' reports would differ.
    Optional<Bytes> reason = stages.finalReason(stream, index).filter(_ -> response.isPresent());
    return fact(receipt, receipt.transaction(), receipt.outcome(index), reason, delay)
        .findAny()
        .map(fact -> new MessageIndex.FinalReceipt(fact, response));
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

  /** Returns a stream's newest {@code scanMax} transfers that are still delayed, by index. */
  Map<Long, TransferDelay> delayed(StreamId stream, boolean isFinal) throws StoreException {
    return newest(
        new StageTable.StreamKind(stream, isFinal ? StageTable.FINAL_DELAY : StageTable.DELAY),
        range -> range.delay().filter(delay -> delay.isOpen() && bridges.isCurrent(local, delay)));
  }

  /**
   * Implements {@link MessageIndex#unhandledResponses}. At most the newest {@code scanMax} are
   * returned.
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

    database.scanDown(
        IndexColumns.STAGE,
        kind.key(-1),
        kind.key(0),
        row -> {
          StageRange range = stages.decode(row);
          Optional<T> result = value.apply(range);
          if (result.isPresent() && !stages.isSuperseded(kind.stream(), kind.kind(), range)) {
            found.put(range.first(), result.get());
          }
          return found.size() < scanMax;
        });
    return found;
  }
}
