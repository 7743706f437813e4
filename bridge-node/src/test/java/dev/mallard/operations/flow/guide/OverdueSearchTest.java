package dev.mallard.operations.flow.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class OverdueSearchTest {
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicInteger blockSearches = new AtomicInteger();
  private final CompletableFuture<Duration> age = new CompletableFuture<>();
  private volatile boolean isDown;
  private volatile int flags;
  private final OverdueSearch search =
      new OverdueSearch(
          FakePorts.of(Deployment.class, () -> {}, new Source()),
          FakePorts.of(Deployment.class, () -> {}, new Destination()),
          nanos::get);

  @Test
  void aResultIsCachedAndAnOverdueMessageIsSearchedOnce() throws Exception {
    age.complete(Duration.ofMinutes(47));
    assertTrue(result().orElseThrow().detail().contains("47 minutes"));
    nanos.addAndGet(Duration.ofMinutes(3).toNanos());
    assertTrue(result().orElseThrow().detail().contains("50 minutes"));

    accepted.set(1);
    assertTrue(result().isPresent());
    nanos.addAndGet(OverdueSearch.TTL.toNanos());
    assertEquals(Optional.empty(), result());
    assertEquals(1, blockSearches.get());
  }

  @Test
  void aSlowSearchIsNeitherAwaitedNorRepeated() throws Exception {
    var first = search.searches().start();
    nanos.addAndGet(OverdueSearch.WAIT.plus(OverdueSearch.TTL).toNanos());
    assertEquals(Optional.empty(), search.await(first, OverdueSearch.WAIT));
    assertSame(first, search.searches().start());

    age.complete(Duration.ofMinutes(47));
    assertTrue(result().isPresent());
  }

  @Test
  void aFailureGivesNoWarningAndIsCachedToo() {
    age.completeExceptionally(new IOException("unreachable"));
    var first = search.searches().start();

    assertEquals(Optional.empty(), search.await(first, OverdueSearch.WAIT));
    assertSame(first, search.searches().start());
  }

  @Test
  void aWarningOutlastsFailedSearchesForAWhile() throws Exception {
    age.complete(Duration.ofMinutes(47));
    Finding found = result().orElseThrow();

    isDown = true;
    nanos.addAndGet(Duration.ofMinutes(9).toNanos());
    assertEquals(Optional.of(found), search.await(search.searches().start(), OverdueSearch.WAIT));
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertEquals(Optional.empty(), search.await(search.searches().start(), OverdueSearch.WAIT));
  }

  @Test
  void aReceiptOfSuccessesIsOverdueOnlyAfterTheLongestWait() throws Exception {
    flags = OutboxEntry.SYSTEM;
    age.complete(Duration.ofMinutes(47));
    assertEquals(Optional.empty(), result());
    assertEquals(0, search.ageSeconds());
    nanos.addAndGet(Duration.ofMinutes(15).toNanos());
    assertTrue(result().isPresent());
  }

  private Optional<Finding> result() throws Exception {
    var run = search.searches().start();
    run.task().get();
    return search.await(run, OverdueSearch.WAIT);
  }

  /** A chain that has sent one message. */
  public final class Source {
    public RsmId id() {
      return new RsmId(1);
    }

    public StreamPosition stream(RsmId destination) {
      return new StreamPosition(1, Hash32.ZERO);
    }

    public EntryLog entries(StreamId stream) {
      Bytes receipt =
          Bytes.concatenate(
              Bytes.of(1), Bytes.wrap(new byte[24]), Bytes.of(Outcome.EXECUTED.code()));
      OutboxEntry entry =
          new OutboxEntry(1, Bytes.EMPTY, Bytes.EMPTY, 0, flags, 0, BigInteger.ZERO, receipt);
      return (_, match) -> Optional.of(new LoggedEntry(stream, entry, Hash32.ZERO)).filter(match);
    }

    public Optional<Duration> overdue(MessageId id) {
      if (id.index() > 1) {
        return Optional.empty();
      }
      blockSearches.incrementAndGet();
      return Optional.of(age.join());
    }
  }

  /** The destination chain of the one message that {@link Source} has sent. */
  public final class Destination {
    public RsmId id() {
      return new RsmId(2);
    }

    public String label() {
      return "chain 2";
    }

    public InboxStream stream(RsmId source) throws IOException {
      if (isDown) {
        throw new IOException("unreachable");
      }
      return new InboxStream(new StreamPosition(accepted.get(), Hash32.ZERO), 0, 0, BigInteger.ONE);
    }
  }
}
