package dev.mallard.replica;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.limit.BoundedMap;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.MessageOutcome;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import dev.mallard.store.kv.StoreException;
import dev.mallard.wire.PeerMessage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The half of a message's life that only the other chain knows: requested from its nodes when a
 * client reads the message, and served to them. A response is accepted once replicas with r + 1
 * stake agree, because one of them is correct; so a Byzantine replica can only stay silent. For
 * display only. Any thread.
 */
public final class RemoteStatusQuery {
  /** Questions that wait for their answers; the newest ([G-4]). */
  static final int OPEN_MAX = 32;

  /** Questions in a second, however many people read; each goes to all replicas over there. */
  static final int ASKED_PER_SECOND_MAX = 8;

  /** Questions of one replica that are answered in a second: some may come late and together. */
  static final int ANSWERED_PER_SECOND_MAX = 2 * ASKED_PER_SECOND_MAX;

  /** Who has not answered is asked again after this long, then later and later. */
  static final int TIMEOUT_MILLIS = 2_000;

  static final int TIMEOUT_MILLIS_MAX = 30_000;

  /** Answered ones of which is remembered when to ask again; the newest ([G-4]). */
  private static final int ANSWERED_MAX = 1_024;

  /** After the last reading; long enough for chains that take a quarter of an hour to be final. */
  static final int FORGOTTEN_MILLIS = 30 * 60_000;

  private static final int SECOND_MILLIS = 1_000;

  /** The end of the year 9999, since 1970. */
  private static final long SECONDS_MAX = 253_402_300_799L;

  /** Of what each chain's nodes speak, in this order. */
  private static final List<MessageStage> AT_SOURCE =
      List.of(MessageStage.SENT, MessageStage.RECEIPT);

  private static final List<MessageStage> AT_DESTINATION = List.of(MessageStage.EXECUTED);

  private final Topology topology;
  private final MessageIndex index;
  private final PeerTransport peers;
  private final Workers workers;
  private final LongSupplier clockMillis;

  private final Map<MessageId, Asked> open = BoundedMap.fifo(OPEN_MAX);

  /** What the other chain has said may change: tokens wait, a receipt is to come. */
  private final Map<MessageId, Asked> answered = BoundedMap.fifo(ANSWERED_MAX);

  /** Questions in this second: our own under our own name. */
  private final Map<ReplicaId, Integer> counts = new HashMap<>();

  private volatile long executedTo;

  private long secondEndsAtMillis = Long.MIN_VALUE;

  /**
   * A question, and what each replica has answered last: one that lags says the same as the others
   * a little later.
   */
  private static final class Asked {
    private final Map<ReplicaId, List<EntryFact>> answers = new HashMap<>();
    private long readAtMillis;
    private long againAtMillis = Long.MIN_VALUE;
    private int timeoutMillis = TIMEOUT_MILLIS;
  }

  /** {@code clockMillis} never goes back. */
  RemoteStatusQuery(
      Topology topology,
      MessageIndex index,
      PeerTransport peers,
      Workers workers,
      LongSupplier clockMillis) {
    this.topology = topology;
    this.index = index;
    this.peers = peers;
    this.workers = workers;
    this.clockMillis = clockMillis;
  }

  // --- what we want to know ---

  /** A client reads a message of these two chains; asks if there can be more to know. */
  public void onRead(MessageRecord message) {
    if (isMoreToKnow(message)) {
      ask(new MessageId(message.stream(), message.index()));
    }
  }

  /** Asks the other chain's nodes about a message, unless that was done a moment ago. */
  public void ask(MessageId message) {
    ask(onWanted(message));
  }

  /**
   * The newest outgoing entry that the other chain's nodes have reported as executed; 0 for none.
   */
  public long executedTo() {
    return executedTo;
  }

  private boolean isMoreToKnow(MessageRecord message) {
    RsmId other = topology.remoteTable().rsm();
    MessageOutcome fate = message.fate();
    boolean isChanging = message.waitsAt().equals(Optional.of(other));
    return message.stream().destination().equals(other)
        ? (fate.has(MessageStage.QUACKED) || fate.has(MessageStage.RECEIPT))
            && (fate.deliveryTransaction().isEmpty() || message.mayRunAgain() || isChanging)
        : message.sourceTransaction().isEmpty()
            || isChanging
            || (fate.has(MessageStage.EXECUTED)
                && message.isAnswered()
                && !fate.has(MessageStage.RECEIPT));
  }

  /** Asks again what has no answer yet, because a client may follow the message. Now and then. */
  public void onLook() {
    ask(due());
  }

  /** Without the lock: the transport has its own. */
  private void ask(Map<MessageId, List<ReplicaId>> questions) {
    questions.forEach((message, replicas) -> {
      PeerMessage question = new PeerMessage.AskMessage(message.stream(), message.index());
      replicas.forEach(replica -> peers.send(replica, question));
    });
  }

  private synchronized Map<MessageId, List<ReplicaId>> onWanted(MessageId message) {
    long now = clockMillis.getAsLong();
    Asked before = answered.get(message);
    Asked asked = before == null ? open.getOrDefault(message, new Asked()) : before;
    asked.readAtMillis = now;
    if (before == null) {
      asked.timeoutMillis = TIMEOUT_MILLIS;
    }
    List<ReplicaId> replicas = toAsk(asked, now);
    if (!replicas.isEmpty()) {
      answered.remove(message);
      open.put(message, asked);
    }
    return Map.of(message, replicas);
  }

  private synchronized Map<MessageId, List<ReplicaId>> due() {
    long now = clockMillis.getAsLong();
    open.values().removeIf(asked -> now - asked.readAtMillis > FORGOTTEN_MILLIS);
    Map<MessageId, List<ReplicaId>> questions = new LinkedHashMap<>();
    open.forEach((message, asked) -> questions.put(message, toAsk(asked, now)));
    return questions;
  }

  /** All of them, if it is time to ask. */
  private List<ReplicaId> toAsk(Asked asked, long now) {
    if (now < asked.againAtMillis || !isWithin(topology.self(), ASKED_PER_SECOND_MAX, now)) {
      return List.of();
    }
    asked.againAtMillis = now + asked.timeoutMillis;
    asked.timeoutMillis = Math.min(2 * asked.timeoutMillis, TIMEOUT_MILLIS_MAX);
    return topology.remoteTable().replicas();
  }

  /** A response to no open request is ignored. Never leaves work behind. */
  synchronized boolean onAnswer(ReplicaId from, PeerMessage.FactMessage told) {
    MessageId message = new MessageId(told.stream(), told.index());
    List<MessageStage> stages =
        told.stream().destination().equals(from.rsm()) ? AT_DESTINATION : AT_SOURCE;
    Asked asked = open.get(message);
    if (asked != null && isSensible(told.facts(), stages)) {
      asked.answers.put(from, told.facts());
      if (isCorroborated(told.facts(), asked)) {
        asked.answers.clear();
        open.remove(message);
        answered.put(message, asked);
        if (stages.equals(AT_DESTINATION)) {
          executedTo = Math.max(executedTo, told.index());
        }
        for (int i = 0; i < told.facts().size(); i++) {
          index.onFact(told.stream(), told.index(), stages.get(i), told.facts().get(i));
        }
      }
    }
    return false;
  }

  private static boolean isSensible(List<EntryFact> facts, List<MessageStage> stages) {
    boolean isDestination = stages.equals(AT_DESTINATION);
    return !facts.isEmpty()
        && facts.size() <= stages.size()
        && facts.stream()
            .allMatch(fact -> fact.outcome().isPresent() == isDestination && isDated(fact));
  }

  /** People see its times, and not all that shows them can tell of later years. */
  private static boolean isDated(EntryFact fact) {
    long seconds =
        fact.delay().map(delay -> TimeUnit.MILLISECONDS.toSeconds(delay.untilMillis())).orElse(0L);
    return Math.max(fact.seconds(), seconds) <= SECONDS_MAX;
  }

  private boolean isCorroborated(List<EntryFact> facts, Asked asked) {
    StakeTable table = topology.remoteTable();
    StakeTally tally = new StakeTally(table);
    asked.answers.forEach((replica, said) -> {
      if (said.equals(facts)) {
        table.indexOf(replica).ifPresent(tally::add);
      }
    });
    return new Quorum(table).isFact(tally.stake());
  }

  // --- what others want to know ---

  /** Answers if there is something final to say. Never leaves work behind. */
  synchronized boolean onQuestion(ReplicaId from, PeerMessage.AskMessage asked) {
    if (isWithin(from, ANSWERED_PER_SECOND_MAX, clockMillis.getAsLong())) {
      boolean _ = workers.offer(() -> answer(from, asked));
    }
    return false;
  }

  private void answer(ReplicaId from, PeerMessage.AskMessage asked) {
    try {
      List<EntryFact> facts = index.facts(asked.stream(), asked.index());
      if (!facts.isEmpty()) {
        peers.send(from, new PeerMessage.FactMessage(asked.stream(), asked.index(), facts));
      }
    } catch (StoreException unreadable) {
      // REST reports it to the operator; the peer gets its response from other replicas
    }
  }

  private boolean isWithin(ReplicaId who, int perSecondMax, long now) {
    if (now >= secondEndsAtMillis) {
      counts.clear();
      secondEndsAtMillis = now + SECOND_MILLIS;
    }
    return counts.merge(who, 1, Integer::sum) <= perSecondMax;
  }
}
