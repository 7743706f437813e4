package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.index.entries.IndexedHistory;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.ManualWorkers;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests status queries to four remote replicas, of which one may be Byzantine. */
class RemoteStatusQueryTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final StreamId IN = OUT.reverse();
  private static final EntryFact EXECUTED = delivered(Outcome.EXECUTED, 1);
  private static final EntryFact FAILED = delivered(Outcome.FAILED, 2);

  private final StakeTable local = Validators.ofSource(OUT, 25, 25, 25, 25).table();
  private final StakeTable remote = Validators.ofDestination(OUT, 25, 25, 25, 25).table();
  private final List<String> requests = new ArrayList<>();
  private final List<PeerMessage> responses = new ArrayList<>();
  private final Index index = new Index();
  private final ManualWorkers workers = new ManualWorkers();
  private long quacked;
  private long now = 5_000;
  private final RemoteStatusQuery query =
      new RemoteStatusQuery(
          Topology.of(local, remote, 0), index, new Peers(), workers, () -> quacked, () -> now);

  private final class Peers implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      if (message instanceof PeerMessage.StatusRequest ask) {
        remote.indexOf(to).ifPresent(replica -> requests.add(replica + ":" + ask.index()));
      } else {
        responses.add(message);
      }
      return true;
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return true;
    }
  }

  /**
   * A fake message index that records the message statuses learned from remote nodes, and serves
   * the statuses that a test has put into it.
   */
  private static final class Index extends NoOpIndex {
    private final Map<String, EntryFact> learned = new HashMap<>();
    private final Map<Long, EntryFact> known = new HashMap<>();
    private boolean isBroken;

    @Override
    public void onFact(StreamId stream, long message, MessageStage stage, EntryFact fact) {
      assertEquals(null, learned.put(message + " " + stage, fact), "each is learned once");
    }

    @Override
    public List<EntryFact> facts(StreamId stream, long message) throws StoreException {
      if (isBroken) {
        throw new StoreException("broken, as the test wants it");
      }
      return Optional.ofNullable(known.get(message)).stream().toList();
    }
  }

  private static EntryFact delivered(Outcome outcome, int transaction) {
    return fact(transaction, Optional.of(outcome), Optional.empty());
  }

  /**
   * Returns a status report as a source node gives it, for the transaction that sent a message or
   * delivered its receipt. It has no execution outcome.
   */
  private static EntryFact atSource(int transaction) {
    return fact(transaction, Optional.empty(), Optional.empty());
  }

  private static EntryFact fact(
      int transaction, Optional<Outcome> outcome, Optional<TransferDelay> delay) {
    return new EntryFact(Blocks.hash(transaction), 77, outcome, Bytes.EMPTY, delay);
  }

  private static EntryFact paidLate(TransferDelay.State state) {
    return fact(1, Optional.of(Outcome.EXECUTED), Optional.of(delay(state)));
  }

  private static TransferDelay delay(TransferDelay.State state) {
    return new TransferDelay(5, state, 60_000);
  }

  private static MessageRecord message(StreamId stream, long index, MessageStage... stages) {
    return message(stream, index, 0, Optional.empty(), Optional.empty(), stages);
  }

  /**
   * Returns a message record with the local chain's transactions filled in, as a node's index has
   * it.
   */
  private static MessageRecord message(
      StreamId stream,
      long index,
      int flags,
      Optional<Outcome> outcome,
      Optional<TransferDelay> delay,
      MessageStage... stages) {
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    for (MessageStage stage : stages) {
      times.put(stage, 1L);
    }
    return new MessageRecord(
        stream,
        index,
        1,
        1,
        Bytes.EMPTY,
        Bytes.EMPTY,
        flags,
        0,
        0,
        Optional.empty(),
        stream.equals(OUT) || outcome.isPresent() ? Optional.of(Blocks.hash(3)) : Optional.empty(),
        new MessageOutcome(
            outcome.map(known -> Blocks.hash(4)),
            Optional.empty(),
            outcome,
            Optional.empty(),
            delay,
            Optional.empty(),
            times),
        TransferAccounts.NONE);
  }

  private void read(long message) {
    query.onRead(message(OUT, message, MessageStage.QUACKED));
  }

  private void respond(int replica, long message, EntryFact fact) {
    respond(replica, OUT, message, fact);
  }

  private void respond(int replica, StreamId stream, long message, EntryFact... reported) {
    query.onResponse(
        remote.replica(replica),
        new PeerMessage.StatusResponse(stream, message, List.of(reported), reported.length > 0));
  }

  private void receiveRequest(int replica, long message) {
    query.onRequest(remote.replica(replica), new PeerMessage.StatusRequest(IN, message));
  }

  @Test
  void matchingResponsesFromEnoughStakeAreAccepted() {
    read(7);
    assertEquals(List.of("0:7", "1:7", "2:7", "3:7"), requests);
    respond(0, 7, EXECUTED);
    assertEquals(Map.of(), index.learned, "a single replica may be Byzantine");
    respond(0, 7, EXECUTED);
    assertEquals(Map.of(), index.learned, "a repeated response counts once");
    respond(2, 7, EXECUTED);
    assertEquals(Map.of("7 EXECUTED", EXECUTED), index.learned);
    respond(3, 7, EXECUTED);
  }

  @Test
  void aByzantineReplicaCanOnlyWithhold() {
    read(7);
    respond(3, 7, EXECUTED);
    respond(3, 7, FAILED);
    respond(0, 7, EXECUTED);
    assertEquals(Map.of(), index.learned, "only a replica's latest response counts");
    respond(1, 7, EXECUTED);
    assertEquals(Map.of("7 EXECUTED", EXECUTED), index.learned);
  }

  @Test
  void unsolicitedAndMalformedResponsesAreIgnored() {
    for (int replica = 0; replica < 4; replica++) {
      respond(replica, 7, EXECUTED);
    }
    read(8);
    for (int replica = 0; replica < 4; replica++) {
      respond(replica, 8, atSource(1)); // Malformed: a destination's report needs an outcome.
      respond(replica, OUT, 8);
      respond(replica, OUT, 8, EXECUTED, EXECUTED);
      query.onResponse(
          local.replica(replica), new PeerMessage.StatusResponse(OUT, 8, List.of(EXECUTED), true));
    }
    assertEquals(Map.of(), index.learned);
  }

  @Test
  void statusIsRequestedOnlyIfTheRemoteChainCanKnowIt() {
    query.onRead(message(OUT, 1, MessageStage.CERTIFIED));
    assertEquals(List.of(), requests, "it has not arrived");
    query.onRead(message(IN, 2, MessageStage.HELD));
    assertEquals(4, requests.size());
    respond(0, IN, 2, atSource(4));
    respond(1, IN, 2, atSource(4));
    assertEquals(Map.of("2 SENT", atSource(4)), index.learned);
  }

  /**
   * Remote nodes at different block heights report different statuses at first, and agree when the
   * request is repeated.
   */
  @Test
  void aLaggingReplicaAgreesOnARetry() {
    read(7);
    respond(0, 7, paidLate(TransferDelay.State.LIMIT));
    respond(1, 7, paidLate(TransferDelay.State.RELEASED));
    assertEquals(Map.of(), index.learned);
    requests.clear();
    now += StatusRequests.TIMEOUT_MILLIS;
    query.retryDue();
    assertEquals(List.of("0:7", "1:7", "2:7", "3:7"), requests);
    respond(0, 7, paidLate(TransferDelay.State.RELEASED));
    assertEquals(Map.of("7 EXECUTED", paidLate(TransferDelay.State.RELEASED)), index.learned);
  }

  /**
   * Once a status is accepted, the collected responses are discarded. If they were kept, a
   * Byzantine replica could get an outdated status accepted by echoing a lagging replica's
   * response.
   */
  @Test
  void anOutdatedStatusCannotBeReplayed() {
    read(7);
    respond(0, 7, paidLate(TransferDelay.State.LIMIT));
    respond(1, 7, paidLate(TransferDelay.State.RELEASED));
    respond(2, 7, paidLate(TransferDelay.State.RELEASED));
    respond(3, 7, paidLate(TransferDelay.State.LIMIT));
    assertEquals(Map.of("7 EXECUTED", paidLate(TransferDelay.State.RELEASED)), index.learned);
  }

  @Test
  void readsRepeatTheRequestWhileTokensAreDelayedRemotely() {
    MessageRecord waiting =
        message(
            OUT,
            7,
            0,
            Optional.of(Outcome.EXECUTED),
            Optional.of(delay(TransferDelay.State.PAUSE)),
            MessageStage.QUACKED,
            MessageStage.EXECUTED);
    query.onRead(waiting);
    assertEquals(4, requests.size());
    respond(0, 7, paidLate(TransferDelay.State.PAUSE));
    respond(1, 7, paidLate(TransferDelay.State.PAUSE));
    index.learned.clear();
    query.onRead(waiting);
    query.retryDue();
    assertEquals(4, requests.size(), "not at once");
    now += StatusRequests.TIMEOUT_MILLIS;
    query.retryDue();
    assertEquals(8, requests.size(), "the early read was queued");
    respond(0, 7, paidLate(TransferDelay.State.PAUSE));
    respond(1, 7, paidLate(TransferDelay.State.PAUSE));
    index.learned.clear();
    now += StatusRequests.TIMEOUT_MILLIS_MAX;
    query.retryDue();
    assertEquals(8, requests.size(), "no client has read the message again");
    query.onRead(waiting);
    assertEquals(12, requests.size());
    respond(2, 7, paidLate(TransferDelay.State.RELEASED));
    respond(3, 7, paidLate(TransferDelay.State.RELEASED));
    assertEquals(Map.of("7 EXECUTED", paidLate(TransferDelay.State.RELEASED)), index.learned);
  }

  private static MessageRecord failedMessage(
      int flags, Optional<TransferDelay> delay, boolean hasReceipt) {
    MessageStage last = hasReceipt ? MessageStage.RECEIPT : MessageStage.HELD;
    return message(IN, 2, flags, Optional.of(Outcome.FAILED), delay, MessageStage.EXECUTED, last);
  }

  /**
   * The destination of a failed message learns that the receipt reached the sender, and that the
   * tokens were refunded.
   */
  @Test
  @Tag("DLV-4")
  void theDestinationLearnsTheOutcomeOfItsReceipt() {
    query.onRead(failedMessage(0, Optional.empty(), false));
    assertEquals(List.of(), requests, "no receipt is sent for this message");
    query.onRead(failedMessage(OutboxEntry.REFUND, Optional.empty(), false));
    assertEquals(4, requests.size());
    EntryFact receipt = fact(6, Optional.empty(), Optional.of(delay(TransferDelay.State.LIMIT)));
    respond(0, IN, 2, atSource(4));
    respond(1, IN, 2, atSource(4), receipt);
    respond(2, IN, 2, atSource(4), receipt);
    assertEquals(Map.of("2 SENT", atSource(4), "2 RECEIPT", receipt), index.learned);
    now += StatusRequests.TIMEOUT_MILLIS;
    query.onRead(failedMessage(OutboxEntry.REFUND, receipt.delay(), true));
    assertEquals(8, requests.size(), "the refund is delayed on the source chain");
    now += StatusRequests.TIMEOUT_MILLIS_MAX;
    query.onRead(failedMessage(OutboxEntry.REFUND, Optional.empty(), true));
    assertEquals(8, requests.size(), "the status is complete");
  }

  @Test
  void anUnansweredRequestIsRetriedWithBackoff() {
    read(7);
    respond(1, 7, EXECUTED);
    requests.clear();
    read(7);
    query.retryDue();
    assertEquals(List.of(), requests);
    now += StatusRequests.TIMEOUT_MILLIS;
    query.retryDue();
    assertEquals(List.of("0:7", "1:7", "2:7", "3:7"), requests);
    requests.clear();
    for (int second = 0; second < 600; second++) {
      now += 1_000;
      query.retryDue();
    }
    assertTrue(requests.size() < 4 * 25, () -> requests.size() + " requests in ten minutes");
    now += StatusRequests.EXPIRY_MILLIS;
    requests.clear();
    query.retryDue();
    assertEquals(List.of(), requests, "the request has expired without a client read");
  }

  /**
   * Without a back-off, status requests would loop: each response would update the message's
   * record, a watching client would read it again, and that read would trigger another request.
   */
  @Test
  @Tag("G-4")
  void aFailedRetryableMessageIsRequestedWithBackoff() {
    MessageRecord failed =
        message(
            OUT,
            7,
            OutboxEntry.KEEP,
            Optional.of(Outcome.FAILED),
            Optional.empty(),
            MessageStage.QUACKED);
    for (int second = 0; second < 60; second++) {
      query.onRead(failed);
      index.learned.clear();
      respond(0, 7, FAILED);
      respond(1, 7, FAILED);
      now += 1_000;
    }
    assertEquals(5 * 4, requests.size());
    query.onRead(failed);
    respond(0, 7, EXECUTED);
    respond(1, 7, EXECUTED);
    assertEquals(Map.of("7 EXECUTED", EXECUTED), index.learned, "the message has been retried");
  }

  @Test
  @Tag("G-4")
  void outgoingRequestsAreRateLimited() {
    for (int message = 1; message <= 10_000; message++) {
      read(message);
    }
    assertEquals(4 * StatusRequests.REQUESTS_PER_SECOND_MAX, requests.size());
    for (int second = 0; second < 100; second++) {
      now += 1_000;
      for (int i = 0; i < 50; i++) {
        read(20_000 + 50 * second + i);
      }
    }
    assertEquals(4 * 101 * StatusRequests.REQUESTS_PER_SECOND_MAX, requests.size());
    respond(0, 1, EXECUTED);
    respond(1, 1, EXECUTED);
    assertEquals(Map.of(), index.learned, "old requests are evicted");
  }

  @Test
  @Tag("G-4")
  void aFloodOfRequestsThrottlesOnlyItsSender() {
    index.known.put(1L, EXECUTED);
    for (int i = 0; i < 10_000; i++) {
      receiveRequest(3, 1);
    }
    assertEquals(RemoteStatusQuery.RESPONSES_PER_SECOND_MAX, workers.waiting());
    receiveRequest(0, 1);
    workers.runPending();
    assertEquals(RemoteStatusQuery.RESPONSES_PER_SECOND_MAX + 1, responses.size());
    now += 1_000;
    receiveRequest(3, 1);
    workers.runPending();
    assertEquals(RemoteStatusQuery.RESPONSES_PER_SECOND_MAX + 2, responses.size());
  }

  @Test
  void everyMessageOfAPageIsRequestedThoughNoneIsAnswered() {
    LongStream.rangeClosed(1, 100).forEach(this::read);
    for (int second = 0; second < 16; second++) {
      now += 1_000;
      query.retryDue();
    }
    assertEquals(4 * 100, requests.stream().distinct().count());
  }

  @Test
  void aBackfilledMessageIsRequestedOnceItsBundleIsQuacked() {
    quacked = 1;
    query.onRead(message(OUT, 1, MessageStage.SENT));
    assertEquals(4, requests.size());
  }

  @Test
  void conflictingResponsesMeanPendingUnlessTheFactMustExist() {
    read(7);
    read(8);
    query.onRead(message(IN, 2, MessageStage.HELD));
    respond(0, 7, EXECUTED);
    respond(1, 7, FAILED);
    respond(0, IN, 2, atSource(1));
    respond(1, IN, 2, atSource(2));
    for (int second = 0; second < 20; second++) {
      now += 1_000;
      query.retryDue();
    }
    assertFalse(query.isUnanswered(new MessageId(OUT, 7)));
    assertTrue(query.isUnanswered(new MessageId(OUT, 8)), "silence proves nothing");
    assertTrue(query.isUnanswered(new MessageId(IN, 2)));
  }

  @Test
  void conflictingResponsesProveNothingIfTheReceiptMayBePruned() {
    query.useHistory(
        new LocalHistory() {
          @Override
          public boolean isPending(MessageId incoming, boolean predatesStart) {
            return false;
          }

          @Override
          public Events eventsSince(StreamId stream, long chainMillis) {
            return Events.LOST;
          }
        });
    read(7);
    respond(0, 7, EXECUTED);
    respond(1, 7, FAILED);
    for (int second = 0; second < 20; second++) {
      now += 1_000;
      query.retryDue();
    }
    assertTrue(query.isUnanswered(new MessageId(OUT, 7)));
  }

  @Test
  void anExecutionAfterARewindIsWithheldUnlessTheMessageIsKnownToLackNoPayout()
      throws StoreException {
    IndexStatus.StreamIndex stream =
        new IndexStatus.StreamIndex(
            IN, OptionalLong.of(2), 2, List.of(), List.of(), new InboxRecovery(1, 0, 1));
    LocalHistory history = new IndexedHistory(() -> new IndexStatus(List.of(stream)));
    LocalFacts facts = new LocalFacts(IN.destination(), index, history);
    index.known.putAll(Map.of(1L, EXECUTED, 2L, EXECUTED));
    assertEquals(List.of(), facts.read(new MessageId(IN, 1), false, false).facts());
    assertEquals(List.of(EXECUTED), facts.read(new MessageId(IN, 2), false, false).facts());
  }

  @Test
  void aNodeWithoutFinalizedFactsDoesNotRespond() {
    receiveRequest(0, 1);
    index.isBroken = true;
    receiveRequest(0, 2);
    workers.runPending();
    assertTrue(responses.isEmpty());
  }
}
