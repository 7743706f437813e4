package dev.mallard.bridge.flow.guide;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.model.claim.LoggedEntry;
import dev.mallard.bridge.family.model.guide.Quote;
import dev.mallard.chain.MessageId;
import dev.mallard.picsou.internal.deliver.ReceiptWait;
import dev.mallard.picsou.internal.deliver.SuccessReceipt;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds an overdue message from a stream's two chains alone. It therefore also finds one that the
 * source's nodes cannot read, and of which the destination's nodes know nothing. Thread-safe.
 *
 * <p>In a node, only a quote starts a search. Commands start one for their warnings about a stream.
 */
public final class OverdueSearch {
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
  private volatile Result completed = new Result(Optional.empty(), 0);
  private volatile long endedNanos;
  private @Nullable Run newest;

  /** An overdue message, and its age when it was found. */
  private record Sighting(long index, Duration age, long atNanos) {
    Duration ageAt(long nanos) {
      return age.plusNanos(nanos - atNanos);
    }
  }

  /** The undelivered entries at one search, and the first of them that may not wait. */
  private record Pending(long next, long last, long urgent) {}

  private record Result(Optional<Quote.Warning> warning, long atNanos) {}

  /** One search in the background. */
  record Run(FutureTask<Optional<Quote.Warning>> task, long deadlineNanos) {}

  OverdueSearch(Deployment source, Deployment destination, LongSupplier nanoClock) {
    this.source = source;
    this.destination = destination;
    this.nanoClock = nanoClock;
  }

  /**
   * Warns if the oldest message that the destination has not accepted is overdue. It may be slow.
   */
  public static Optional<Quote.Warning> read(Deployment source, Deployment destination)
      throws IOException {
    return new OverdueSearch(source, destination, System::nanoTime).search();
  }

  private Optional<Quote.Warning> search() throws IOException {
    StreamId stream = new StreamId(source.id(), destination.id());
    String cause =
        "it has not arrived on "
            + destination.label()
            + "; see the status of both chains' nodes for the cause";
    long next = destination.inbox().stream(source.id()).accepted().last() + 1;
    Optional<Duration> age = age(new MessageId(stream, next));
    if (age.isPresent()
        && age.get().compareTo(ReceiptWait.LIMIT.plus(Quote.Warning.OVERDUE_AGE)) < 0) {
      long urgent = afterReceipts(stream, next);
      age = urgent == next ? age : source.history().overdue(new MessageId(stream, urgent));
    }
    return age.map(waited -> Quote.Warning.overdue(stream, waited.toSeconds(), cause));
  }

  /** Returns the first index from {@code next} on that is no receipt which nodes may let wait. */
  private long afterReceipts(StreamId stream, long next) throws IOException {
    long sent = source.outbox().stream(destination.id()).last();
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

  /** An overdue message stays so until it arrives, so its block is searched only once. */
  private Optional<Duration> age(MessageId id) throws IOException {
    if (source.outbox().stream(destination.id()).last() < id.index()) {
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

  /** Starts a search, unless one is running or has just ended ([G-4]). */
  synchronized Run start() {
    long now = nanoClock.getAsLong();
    if (newest == null || (newest.task().isDone() && now - endedNanos >= TTL.toNanos())) {
      FutureTask<Optional<Quote.Warning>> task =
          new FutureTask<>(() -> {
            try {
              Optional<Quote.Warning> warning = search();
              completed = new Result(warning, nanoClock.getAsLong());
              return warning;
            } finally {
              endedNanos = nanoClock.getAsLong();
            }
          });
      newest = new Run(task, now + WAIT.toNanos());
      Thread.startVirtualThread(task);
    }
    return newest;
  }

  /**
   * Returns a search's warning, or a recent one if it has failed or is slow. A slow search goes on.
   */
  Optional<Quote.Warning> await(Run run) {
    try {
      return run.task().get(run.deadlineNanos() - nanoClock.getAsLong(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException | CancellationException unknown) {
      LOG.debug(
          "stream {}-{} was not checked for overdue messages: {}",
          source.id(),
          destination.id(),
          unknown.toString());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    Result earlier = completed;
    return earlier
        .warning()
        .filter(_ -> nanoClock.getAsLong() - earlier.atNanos() < FALLBACK_TTL.toNanos());
  }

  /** Returns the present age of the message that a recent search has found, or 0. */
  long ageSeconds() {
    Sighting known = last;
    long now = nanoClock.getAsLong();
    boolean isRecent = now - completed.atNanos() < FALLBACK_TTL.toNanos();
    return known != null && isRecent && completed.warning().isPresent()
        ? known.ageAt(now).toSeconds()
        : 0;
  }

  /** Interrupts a running search. */
  synchronized void cancel() {
    if (newest != null) {
      newest.task().cancel(true);
    }
  }
}
