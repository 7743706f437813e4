package dev.mallard.node.store.index;

import dev.mallard.node.store.index.rows.Position;
import dev.mallard.node.store.index.rows.Term;
import dev.mallard.node.store.index.rows.Totals;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * Lists the messages that may match one search, newest first. It finds most through the look-up
 * rows of the query's {@link Term}s. The newest {@link MessageRun}s have no such rows yet, so it
 * scans those directly and merges the results.
 */
final class MessageScan {
  private final StoreDatabase database;
  private final RunTable runs;
  private final List<Source> sources = new ArrayList<>();

  /**
   * A message and its position in the search order. In a search of one stream, the message's index
   * serves as the position.
   */
  record Hit(Position position, MessageRecord message) {}

  /** Returns the newest message before a position. The positions of successive calls descend. */
  private interface Source {
    Optional<Hit> before(Position position) throws StoreException;
  }

  /** Returns the newest {@link MessageRun} that begins before a position. */
  private interface Runs {
    Optional<MessageRun> before(Position position) throws StoreException;
  }

  /**
   * Lists the matching messages of successive {@link MessageRun}s, and reads each run only once.
   */
  private static final class RunSource implements Source {
    private final Runs runs;
    private final Predicate<MessageRecord> filter;
    private final NavigableMap<Position, MessageRecord> current = new TreeMap<>();
    private boolean isEnded;
    private Position readTo = Position.END;

    RunSource(Runs runs, Predicate<MessageRecord> filter) {
      this.runs = runs;
      this.filter = filter;
    }

    @Override
    public Optional<Hit> before(Position position) throws StoreException {
      while (!isEnded && current.lowerKey(position) == null) {
        Optional<MessageRun> run = runs.before(position.isBefore(readTo) ? position : readTo);
        isEnded = run.isEmpty();
        run.ifPresent(this::load);
      }
      return lower(current, position);
    }

    private void load(MessageRun run) {
      readTo = run.start();
      current.clear();
      run.messages().stream()
          .filter(filter)
          .forEach(message -> current.put(run.position(message.index()), message));
    }
  }

  MessageScan(StoreDatabase database) {
    this.database = database;
    this.runs = new RunTable(database);
  }

  /**
   * Returns the search terms, such as accounts and transactions, for which a run of messages gets
   * look-up rows.
   */
  static Set<Term> termsOf(MessageRun run) {
    Set<Term> terms = new HashSet<>();
    run.messages().forEach(message -> terms.addAll(termsOf(message)));
    if (!run.start().isLive()) {
      terms.add(Term.BACKFILLED);
    }
    return terms;
  }

  private static List<Term> termsOf(MessageRecord message) {
    List<Term> terms = new ArrayList<>();
    terms.add(Term.account(message.sender()));
    terms.add(Term.recipient(message.recipient()));
    message.sourceTransaction().map(Term::transaction).ifPresent(terms::add);
    if (message.transfer().isPresent()) {
      for (BridgeAddress account : message.transfer().get().accounts()) {
        terms.add(Term.account(Bytes.wrap(account.toBytes())));
      }
      message
          .ticket()
          .ifPresent(ticket -> terms.add(Term.account(TransferAccounts.prefix(ticket))));
    }
    return terms;
  }

  /** Adds all stored messages to this scan's candidates. */
  MessageScan all() throws StoreException {
    Totals totals = Totals.read(database);
    sources.add(
        new RunSource(before -> runs.liveBefore(before, totals.oldest(), _ -> true), _ -> true));
    if (totals.backfilled() > 0) {
      addListed(Term.BACKFILLED, totals, _ -> true);
    }
    return this;
  }

  /** Adds a stream's messages to this scan's candidates, ordered by their index. */
  MessageScan stream(StreamId stream) {
    sources.add(
        new RunSource(
            before ->
                before.arrival() == 0
                    ? Optional.empty()
                    : runs.atOrBelow(
                            stream, before.arrival() < 0 ? Long.MAX_VALUE : before.arrival() - 1)
                        .map(run -> new MessageRun(Position.live(run.first()), run.messages())),
            _ -> true));
    return this;
  }

  /** Adds the messages that have any of the given search terms to this scan's candidates. */
  MessageScan matching(List<Term> terms) throws StoreException {
    Totals totals = Totals.read(database);
    Predicate<MessageRecord> filter = message -> !Collections.disjoint(terms, termsOf(message));
    sources.add(
        new RunSource(
            before ->
                runs.liveBefore(
                    before, totals.lookupsEnd(), run -> run.messages().stream().anyMatch(filter)),
            filter));
    terms.forEach(term -> addListed(term, totals, filter));
    return this;
  }

  /** Adds the messages that a transaction sent, or moved to a later stage. */
  MessageScan transaction(Hash32 transaction, int scanMax) throws StoreException {
    NavigableMap<Position, MessageRecord> staged = stagedBy(transaction, scanMax);
    sources.add(before -> lower(staged, before));
    return matching(List.of(Term.transaction(transaction)));
  }

  /**
   * Returns the newest candidate before a position. The positions of successive calls must descend.
   */
  Optional<Hit> before(Position position) throws StoreException {
    List<Hit> heads = new ArrayList<>();
    for (Source source : sources) {
      source.before(position).ifPresent(heads::add);
    }
    return heads.stream().max(Comparator.comparing(Hit::position));
  }

  private void addListed(Term term, Totals totals, Predicate<MessageRecord> filter) {
    // Start at the oldest retained position, so that the scan skips RocksDB's tombstones of pruned
    // rows.
    Position from = Position.live(totals.backfilled() > 0 ? 0 : totals.oldest());
    sources.add(new RunSource(before -> runs.listedBefore(term, from, before), filter));
  }

  private static Optional<Hit> lower(
      NavigableMap<Position, MessageRecord> messages, Position position) {
    return Optional.ofNullable(messages.lowerEntry(position))
        .map(entry -> new Hit(entry.getKey(), entry.getValue()));
  }

  /**
   * Returns the messages whose stages name a transaction, by position. It loads up to {@code
   * scanMax} of them; any further ones are not found.
   */
  private NavigableMap<Position, MessageRecord> stagedBy(Hash32 transaction, int scanMax)
      throws StoreException {
    NavigableMap<Position, MessageRecord> rows = new TreeMap<>();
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
                  rows.put(run.position(at), run.get(at));
                }
                return rows.size() < scanMax;
              });
          return rows.size() < scanMax;
        });
    return rows;
  }
}
