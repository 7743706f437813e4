package dev.mallard.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bundle.Blocks;
import dev.mallard.certify.Validators;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageOutcome;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import dev.mallard.store.kv.StoreException;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests status queries to four remote replicas, of which one may be Byzantine. */
class RemoteStatusQueryTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final StreamId IN = OUT.reverse();
  private static final EntryFact EXECUTED = delivered(Outcome.EXECUTED, 1);
  private static final EntryFact LIE = delivered(Outcome.FAILED, 2);

  private final StakeTable local = Validators.ofSource(OUT, 25, 25, 25, 25).table();
  private final StakeTable remote = Validators.ofDestination(OUT, 25, 25, 25, 25).table();
  private final List<String> asked = new ArrayList<>();
  private final List<PeerMessage> told = new ArrayList<>();
  private final Index index = new Index();
  private final HandWorkers workers = new HandWorkers();
  private long now = 5_000;
  private final RemoteStatusQuery facts =
      new RemoteStatusQuery(Topology.of(local, remote, 0), index, new Peers(), workers, () -> now);

  private final class Peers implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      if (message instanceof PeerMessage.AskMessage ask) {
        asked.add(remote.indexOf(to).orElseThrow() + ":" + ask.index());
      } else {
        told.add(message);
      }
      return true;
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return true;
    }
  }

  /** A message index that records the facts it is given, and serves the facts that a test sets. */
  private static final class Index extends NoIndex {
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

  /** Returns a fact that the source reports: the message was sent, or its receipt arrived. */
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
            times));
  }

  private void read(long message) {
    facts.onRead(message(OUT, message, MessageStage.QUACKED));
  }

  private void answer(int replica, long message, EntryFact fact) {
    answer(replica, OUT, message, fact);
  }

  private void answer(int replica, StreamId stream, long message, EntryFact... said) {
    facts.onAnswer(
        remote.replica(replica), new PeerMessage.FactMessage(stream, message, List.of(said)));
  }

  private void question(int replica, long message) {
    facts.onQuestion(remote.replica(replica), new PeerMessage.AskMessage(IN, message));
  }

  @Test
  void whatEnoughStakeSaysAlikeIsBelieved() {
    read(7);
    assertEquals(List.of("0:7", "1:7", "2:7", "3:7"), asked);
    answer(0, 7, EXECUTED);
    assertEquals(Map.of(), index.learned, "one may lie");
    answer(0, 7, EXECUTED);
    assertEquals(Map.of(), index.learned, "and say it twice");
    answer(2, 7, EXECUTED);
    assertEquals(Map.of("7 EXECUTED", EXECUTED), index.learned);
    answer(3, 7, EXECUTED);
  }

  @Test
  void aLiarCanOnlyBeSilent() {
    read(7);
    answer(3, 7, EXECUTED);
    answer(3, 7, LIE);
    answer(0, 7, EXECUTED);
    assertEquals(Map.of(), index.learned, "he has one voice");
    answer(1, 7, EXECUTED);
    assertEquals(Map.of("7 EXECUTED", EXECUTED), index.learned);
  }

  @Test
  void answersThatNobodyAskedForChangeNothing() {
    for (int replica = 0; replica < 4; replica++) {
      answer(replica, 7, EXECUTED);
    }
    read(8);
    for (int replica = 0; replica < 4; replica++) {
      answer(replica, 8, atSource(1)); // The destination must not report a fact of the source.
      answer(replica, OUT, 8);
      answer(replica, OUT, 8, EXECUTED, EXECUTED);
      facts.onAnswer(
          local.replica(replica), new PeerMessage.FactMessage(OUT, 8, List.of(EXECUTED)));
    }
    assertEquals(Map.of(), index.learned);
  }

  @Test
  void onlyWhatCanBeKnownOverThereIsAsked() {
    facts.onRead(message(OUT, 1, MessageStage.CERTIFIED));
    assertEquals(List.of(), asked, "it has not arrived");
    facts.onRead(message(IN, 2, MessageStage.HELD));
    assertEquals(4, asked.size());
    answer(0, IN, 2, atSource(4));
    answer(1, IN, 2, atSource(4));
    assertEquals(Map.of("2 SENT", atSource(4)), index.learned);
  }

  /** The remote nodes are at different block heights. */
  @Test
  void whoLagsSaysTheSameALittleLater() {
    read(7);
    answer(0, 7, paidLate(TransferDelay.State.LIMIT));
    answer(1, 7, paidLate(TransferDelay.State.RELEASED));
    assertEquals(Map.of(), index.learned);
    asked.clear();
    now += RemoteStatusQuery.TIMEOUT_MILLIS;
    facts.onLook();
    assertEquals(List.of("0:7", "1:7", "2:7", "3:7"), asked);
    answer(0, 7, paidLate(TransferDelay.State.RELEASED));
    assertEquals(Map.of("7 EXECUTED", paidLate(TransferDelay.State.RELEASED)), index.learned);
  }

  /**
   * Otherwise a Byzantine replica could complete a quorum by repeating a correct replica's outdated
   * response.
   */
  @Test
  void whatIsOverDoesNotComeBack() {
    read(7);
    answer(0, 7, paidLate(TransferDelay.State.LIMIT));
    answer(1, 7, paidLate(TransferDelay.State.RELEASED));
    answer(2, 7, paidLate(TransferDelay.State.RELEASED));
    answer(3, 7, paidLate(TransferDelay.State.LIMIT));
    assertEquals(Map.of("7 EXECUTED", paidLate(TransferDelay.State.RELEASED)), index.learned);
  }

  @Test
  void whileTokensWaitOverThereReadersAskAgain() {
    MessageRecord waiting =
        message(
            OUT,
            7,
            0,
            Optional.of(Outcome.EXECUTED),
            Optional.of(delay(TransferDelay.State.PAUSE)),
            MessageStage.QUACKED,
            MessageStage.EXECUTED);
    facts.onRead(waiting);
    assertEquals(4, asked.size());
    answer(0, 7, paidLate(TransferDelay.State.PAUSE));
    answer(1, 7, paidLate(TransferDelay.State.PAUSE));
    index.learned.clear();
    facts.onRead(waiting);
    facts.onLook();
    assertEquals(4, asked.size(), "not at once");
    now += RemoteStatusQuery.TIMEOUT_MILLIS;
    facts.onLook();
    assertEquals(4, asked.size(), "nobody reads");
    facts.onRead(waiting);
    assertEquals(8, asked.size());
    answer(2, 7, paidLate(TransferDelay.State.RELEASED));
    answer(3, 7, paidLate(TransferDelay.State.RELEASED));
    assertEquals(Map.of("7 EXECUTED", paidLate(TransferDelay.State.RELEASED)), index.learned);
  }

  private static MessageRecord refused(int flags, Optional<TransferDelay> delay, boolean isTold) {
    MessageStage last = isTold ? MessageStage.RECEIPT : MessageStage.HELD;
    return message(IN, 2, flags, Optional.of(Outcome.FAILED), delay, MessageStage.EXECUTED, last);
  }

  /**
   * The destination of a failed message learns that the receipt reached the sender, and that the
   * tokens were refunded.
   */
  @Test
  @Tag("DLV-4")
  void theDestinationHearsWhatCameOfItsAnswer() {
    facts.onRead(refused(0, Optional.empty(), false));
    assertEquals(List.of(), asked, "nobody is told");
    facts.onRead(refused(OutboxEntry.REFUND, Optional.empty(), false));
    assertEquals(4, asked.size());
    EntryFact receipt = fact(6, Optional.empty(), Optional.of(delay(TransferDelay.State.LIMIT)));
    answer(0, IN, 2, atSource(4));
    answer(1, IN, 2, atSource(4), receipt);
    answer(2, IN, 2, atSource(4), receipt);
    assertEquals(Map.of("2 SENT", atSource(4), "2 RECEIPT", receipt), index.learned);
    now += RemoteStatusQuery.TIMEOUT_MILLIS;
    facts.onRead(refused(OutboxEntry.REFUND, receipt.delay(), true));
    assertEquals(8, asked.size(), "his tokens wait there");
    now += RemoteStatusQuery.TIMEOUT_MILLIS_MAX;
    facts.onRead(refused(OutboxEntry.REFUND, Optional.empty(), true));
    assertEquals(8, asked.size(), "all is known");
  }

  @Test
  void whatHasNoAnswerIsAskedAgainLaterAndLater() {
    read(7);
    answer(1, 7, EXECUTED);
    asked.clear();
    read(7);
    facts.onLook();
    assertEquals(List.of(), asked);
    now += RemoteStatusQuery.TIMEOUT_MILLIS;
    facts.onLook();
    assertEquals(List.of("0:7", "1:7", "2:7", "3:7"), asked);
    asked.clear();
    for (int second = 0; second < 600; second++) {
      now += 1_000;
      facts.onLook();
    }
    assertTrue(asked.size() < 4 * 25, () -> asked.size() + " questions in ten minutes");
    now += RemoteStatusQuery.FORGOTTEN_MILLIS;
    asked.clear();
    facts.onLook();
    assertEquals(List.of(), asked, "nobody reads it any more");
  }

  /**
   * Without the back-off, each response would update the record, cause another read, and so trigger
   * another request.
   */
  @Test
  @Tag("G-4")
  void aKeptMessageThatFailedIsAskedForNowAndThen() {
    MessageRecord failed =
        message(
            OUT,
            7,
            OutboxEntry.KEEP,
            Optional.of(Outcome.FAILED),
            Optional.empty(),
            MessageStage.QUACKED);
    for (int second = 0; second < 60; second++) {
      facts.onRead(failed);
      index.learned.clear();
      answer(0, 7, LIE);
      answer(1, 7, LIE);
      now += 1_000;
    }
    assertEquals(5 * 4, asked.size());
    facts.onRead(failed);
    answer(0, 7, EXECUTED);
    answer(1, 7, EXECUTED);
    assertEquals(Map.of("7 EXECUTED", EXECUTED), index.learned, "somebody has run it again");
  }

  @Test
  @Tag("G-4")
  void howeverManyPeopleReadFewQuestionsLeave() {
    for (int message = 1; message <= 10_000; message++) {
      read(message);
    }
    assertEquals(4 * RemoteStatusQuery.ASKED_PER_SECOND_MAX, asked.size());
    for (int second = 0; second < 100; second++) {
      now += 1_000;
      for (int i = 0; i < 50; i++) {
        read(20_000 + 50 * second + i);
      }
    }
    assertEquals(4 * 101 * RemoteStatusQuery.ASKED_PER_SECOND_MAX, asked.size());
    answer(0, 1, EXECUTED);
    answer(1, 1, EXECUTED);
    assertEquals(Map.of(), index.learned, "old questions are forgotten");
  }

  @Test
  @Tag("G-4")
  void aFloodOfQuestionsHarmsOnlyWhoAsks() {
    index.known.put(1L, EXECUTED);
    for (int i = 0; i < 10_000; i++) {
      question(3, 1);
    }
    assertEquals(RemoteStatusQuery.ANSWERED_PER_SECOND_MAX, workers.waiting());
    question(0, 1);
    workers.work();
    assertEquals(RemoteStatusQuery.ANSWERED_PER_SECOND_MAX + 1, told.size());
    now += 1_000;
    question(3, 1);
    workers.work();
    assertEquals(RemoteStatusQuery.ANSWERED_PER_SECOND_MAX + 2, told.size());
  }

  @Test
  void whoHasNothingFinalToSayIsSilent() {
    question(0, 1);
    index.isBroken = true;
    question(0, 2);
    workers.work();
    assertTrue(told.isEmpty());
  }
}
