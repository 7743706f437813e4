package dev.mallard.operations.flow.guide;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.picsou.internal.deliver.ReceiptWait;
import dev.mallard.picsou.internal.deliver.SuccessReceipt;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds an overdue message from a stream's two chains alone. It therefore also finds one that the
 * source's nodes cannot read, and of which the destination's nodes know nothing. Thread-safe.
 */
final class OverdueSearch {
  private static final Logger LOG = LoggerFactory.getLogger(OverdueSearch.class);

  /** How long a search's result, or its failure, serves further quotes. */
  static final Duration TTL = Duration.ofSeconds(5);

  /** How long after a search's start quotes still wait for it. */
  static final Duration WAIT = Duration.ofSeconds(2);

  /** How long a search's result stands in for later searches that fail or are slow. */
  private static final Duration FALLBACK_TTL = Duration.ofMinutes(10);

  private final Deployment source;
  private final Deployment destination;
  private final LongSupplier nanoClock;
  private volatile @Nullable Sighting last;
  private volatile @Nullable Pending pending;
  private final SharedRead<Optional<Finding>> searches;

  /** An overdue message, and its age when it was found. */
  private record Sighting(long index, Duration age, long atNanos) {
    Duration ageAt(long nanos) {
      return age.plusNanos(nanos - atNanos);
    }
  }

  /**
   * The undelivered entries {@code next..last} at one search. {@code urgent} is the first of them
   * that nodes must deliver without delay.
   */
  private record Pending(long next, long last, long urgent) {}

  OverdueSearch(Deployment source, Deployment destination, LongSupplier nanoClock) {
    this.source = source;
    this.destination = destination;
    this.nanoClock = nanoClock;
    this.searches = new SharedRead<>(this::search, TTL, FALLBACK_TTL, nanoClock);
  }

  SharedRead<Optional<Finding>> searches() {
    return searches;
  }

  private Optional<Finding> search() throws IOException {
    StreamId stream = new StreamId(source.id(), destination.id());
    String cause =
        "it has not arrived on "
            + destination.label()
            + "; see the status of both chains' nodes for the cause";
    long next = destination.inbox().stream(source.id()).accepted().count() + 1;
    Optional<Duration> age = age(new MessageId(stream, next));
    if (age.isPresent()
        && age.get().compareTo(ReceiptWait.LIMIT.plus(StreamWarning.OVERDUE_AGE)) < 0) {
      long urgent = afterReceipts(stream, next);
      age = urgent == next ? age : source.history().overdue(new MessageId(stream, urgent));
    }
    return age.map(waited -> new StreamWarning(stream).overdue(waited.toSeconds(), cause));
  }

  /**
   * Returns the index of the first entry from {@code next} on that nodes must deliver without
   * delay. Nodes may hold back a limited number of receipts that report success.
   */
  private long afterReceipts(StreamId stream, long next) throws IOException {
    long sent = source.outbox().stream(destination.id()).count();
    Pending known = pending;
    if (known == null
        || known.next() != next
        || (known.urgent() > known.last() && known.last() != sent)) {
      List<LoggedEntry> entries;
      try {
        entries =
            source
                .history()
                .entries(stream)
                .range(next, Math.min(sent, next + ReceiptWait.MESSAGES_MAX - 1));
      } catch (IOException pruned) {
        return next;
      }
      long receipts =
          entries.stream().map(LoggedEntry::entry).takeWhile(SuccessReceipt::isOne).count();
      known =
          new Pending(next, sent, receipts == ReceiptWait.MESSAGES_MAX ? next : next + receipts);
      pending = known;
    }
    return known.urgent();
  }

  /**
   * Returns a message's age if it is overdue. A message stays overdue until it arrives, so its
   * block is searched only once, and its age is then extrapolated.
   */
  private Optional<Duration> age(MessageId id) throws IOException {
    if (source.outbox().stream(destination.id()).count() < id.index()) {
      last = null;
      return Optional.empty();
    }
    Sighting known = last;
    if (known != null && known.index() == id.index()) {
      return Optional.of(known.ageAt(nanoClock.getAsLong()));
    }
    Optional<Duration> age = source.history().overdue(id);
    last = age.map(found -> new Sighting(id.index(), found, nanoClock.getAsLong())).orElse(null);
    return age;
  }

  /**
   * Waits for a search, and returns its warning of an overdue message, if it has found any. If the
   * search fails or is slow, returns the result of a recent search instead, or else empty.
   */
  Optional<Finding> await(SharedRead.Run<Optional<Finding>> run, Duration wait) {
    try {
      return searches.await(run, wait);
    } catch (IOException unknown) {
      LOG.debug(
          "stream {}-{} was not checked for overdue messages: {}",
          source.id(),
          destination.id(),
          unknown.toString());
      return Optional.empty();
    }
  }

  /** Returns the present age of the message that a recent search has found, or 0. */
  long ageSeconds() {
    Sighting known = last;
    return known != null && searches.recent().filter(Optional::isPresent).isPresent()
        ? known.ageAt(nanoClock.getAsLong()).toSeconds()
        : 0;
  }
}
