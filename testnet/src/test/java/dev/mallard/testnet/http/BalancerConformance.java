package dev.mallard.testnet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.fixture.ScriptedServer.Exchange;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * The part of the conformance suite in which a connector's backends disagree about blocks and
 * pending transactions. A connector may report the chain as unavailable, but nothing false, and it
 * must recover when the backends agree. Each subclass runs one real chain for all its tests.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 3, unit = TimeUnit.MINUTES)
abstract class BalancerConformance {
  static final StreamId OUTGOING = new StreamId(new RsmId(4160), new RsmId(7003));
  static final StreamId INCOMING = OUTGOING.reverse();

  /**
   * The orders in which the balancer routes a read's requests: L to the lagging backend, and C to
   * the current one. The lagging backend gets either all requests, or those at certain stages.
   */
  private static final List<String> ROUTES = List.of("L", "LC", "CLC", "CCLC", "LCLCLC");

  Balancer balancer;
  ChainConnector connector;

  abstract HttpEndpoint node() throws IOException;

  abstract ChainConnector connect(URI url) throws IOException;

  abstract RemoteChain remote();

  /** Returns a backend that stays at the chain's present block. */
  abstract Balancer.Backend freeze() throws IOException;

  abstract void sendMessage() throws IOException;

  /** Returns when the transactions so far are in finalized blocks. */
  abstract void finalizeBlocks() throws Exception;

  /** Returns the nonce or the content of the transaction that a request broadcasts, if any. */
  abstract Optional<String> broadcastIn(Exchange request);

  @BeforeEach
  final void openBalancer() throws Exception {
    finalizeBlocks();
    balancer = new Balancer(node());
    connector = connect(balancer.url());
    InboxState _ = inbox();
    balancer.setLagging(freeze());
  }

  @AfterEach
  final void closeBalancer() throws IOException {
    connector.close();
    balancer.close();
  }

  /** Returns a read's result, or empty if the connector reports the chain as unavailable. */
  static <T> Optional<T> attempt(Callable<T> read) throws Exception {
    try {
      return Optional.of(read.call());
    } catch (ChainUnavailableException unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Runs a read with each order in {@code ROUTES}, and checks any result. Returns the result that
   * the current backend alone gives.
   */
  private <T> T onEachRoute(Callable<T> read, Predicate<T> isCorrect) throws Exception {
    for (String route : ROUTES) {
      balancer.route(route);
      attempt(read).ifPresent(result -> assertTrue(isCorrect.test(result), route + ": " + result));
      assertFalse(connector.continuity().isInDoubt(), route);
    }
    balancer.route("C");
    T result = read.call();
    assertTrue(isCorrect.test(result), result::toString);
    return result;
  }

  final InboxState inbox() throws IOException {
    return connector.inbox(INCOMING, connector.heads().latest().ref());
  }

  final Delivery nextDelivery() throws IOException {
    long index = inbox().count() + 1;
    return remote().delivery(index, index);
  }

  final void assertOneTransactionWasSent() {
    assertEquals(
        1,
        balancer.requests().stream()
            .flatMap(each -> broadcastIn(each).stream())
            .distinct()
            .count());
  }

  static boolean isPendingOrSuccessful(SubmissionStatus status) {
    return status instanceof SubmissionStatus.Pending
        || (status instanceof SubmissionStatus.Mined mined && mined.success());
  }

  /** Delivers an entry as another validator would, and returns its finalized block. */
  final BlockRef deliverElsewhere(Delivery delivery) throws Exception {
    try (ChainConnector other = connect(balancer.url())) {
      Submissions submissions = new Submissions(other.submitter(INCOMING));
      Submission.Sent sent = submissions.sent(delivery);
      finalizeBlocks();
      return submissions.mined(sent).block();
    }
  }

  @Test
  final void theFinalizedHeadNeverMovesBack() throws Exception {
    finalizeBlocks();
    ChainHeads seen = connector.heads();
    Predicate<ChainHeads> isNotBehind =
        heads -> heads.finalized().ref().number() >= seen.finalized().ref().number();
    onEachRoute(connector::heads, isNotBehind);
    onEachRoute(() -> connector.headsWhileIdle(seen), isNotBehind);
  }

  @Test
  final void aMissingBlockIsNeitherEmptyNorAReorg() throws Exception {
    OutboxRead earlier =
        connector.readOutbox(
            OUTGOING, connector.start(OUTGOING), connector.heads().finalized(), 1_000);
    OutboxCursor cursor = assertInstanceOf(OutboxRead.Progress.class, earlier).next();
    sendMessage();
    finalizeBlocks();
    BlockHead head = connector.heads().finalized();
    OutboxRead last =
        onEachRoute(
            () -> {
              connector.dropCaches();
              return connector.readOutbox(OUTGOING, cursor, head, 1_000);
            },
            read ->
                read instanceof OutboxRead.Suspect
                    || (read instanceof OutboxRead.Progress progress
                        && progress.next().count() == cursor.count() + 1));
    assertInstanceOf(OutboxRead.Progress.class, last);
  }

  @Test
  final void theEventsOfAMissingBlockAreNotSkipped() throws Exception {
    long block = deliverElsewhere(nextDelivery()).number();
    onEachRoute(
        () -> connector.inboxEvents(INCOMING, block - 1, block), events -> !events.isEmpty());
  }

  @Test
  final void staleStateIsNotCachedForANewBlock() throws Exception {
    ChainHeads before = connector.heads();
    Delivery delivery = nextDelivery();
    BlockRef block = deliverElsewhere(delivery);
    // The current backend reports the new block, and the lagging one serves the state.
    balancer.lagIf(request ->
        Stream.of("eth_call", "/box", "/abci_query")
            .anyMatch((request.line() + request.body())::contains));
    var _ = attempt(() -> connector.headsWhileIdle(before));
    InboxState last =
        onEachRoute(
            () -> connector.inbox(INCOMING, connector.headsWhileIdle(before).latest().ref()),
            state -> state.at().number() < block.number() || state.count() == delivery.lastIndex());
    assertEquals(delivery.lastIndex(), last.count());
  }

  @Test
  final void anUnknownDeliveryNeitherFailsNorIsSentAsAnother() throws Exception {
    finalizeBlocks();
    DeliverySubmitter submitter = connector.submitter(INCOMING);
    Submissions submissions = new Submissions(submitter);
    AtomicReference<Submission.Sent> sent = new AtomicReference<>(submissions.sent(nextDelivery()));
    Callable<SubmissionStatus> check =
        () -> {
          SubmissionStatus status = submitter.check(sent.get());
          if (status instanceof SubmissionStatus.Pending pending) {
            sent.set(pending.current()); // A fee bump changes the hash.
          }
          return status;
        };
    onEachRoute(check, BalancerConformance::isPendingOrSuccessful);
    finalizeBlocks();
    onEachRoute(check, BalancerConformance::isPendingOrSuccessful);
    assertTrue(submissions.mined(sent.get()).success());
    assertOneTransactionWasSent();
  }
}
