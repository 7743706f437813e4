package dev.mallard.node.api.events;

import dev.mallard.chain.MessageId;
import dev.mallard.node.api.http.EventLimits;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * Notifies {@link Watcher}s (waiting REST clients) of changes to messages, with bounded work
 * ([G-4]).
 *
 * <p>A few times per second it reads the messages that the message index has reported as changed.
 * Each message is read once for all watchers, and polling stops while there are none. All methods
 * except {@link #onChanges} must be called on the event loop.
 */
final class MessagePoller {
  private static final int RANGES_MAX = 1_024;

  /**
   * The maximum number of messages whose latest server-sent event is remembered, so that an
   * identical event is not sent twice.
   */
  private static final int LAST_EVENTS_MAX = 512;

  /**
   * A message that a client watches by its ID is read once in this many polls, even if the message
   * index reports no change. There are two reasons: the message's {@code waitsOn} explanation can
   * change without the index changing, and the node asks the other chain's nodes about a message
   * only when the message is read.
   */
  private static final int POLLS_PER_REFRESH = 8;

  /**
   * The approximate maximum number of server-sent events that one poll for changed messages sends
   * to all clients of {@code /v1/events} together.
   */
  private static final int EVENTS_MAX = 8_192;

  private final MessageReader reader;
  private final IndexReads reads;
  private final Function<MessageReader.Answer, MessageSnapshot> toSnapshot;
  private final ScheduledExecutorService eventLoop;
  private final EventLimits limits;
  private final List<Watcher> watchers = new ArrayList<>();
  private final Set<MessageId> pendingReads = new LinkedHashSet<>();
  private final Map<MessageId, Bytes> lastEvents = new LinkedHashMap<>();
  private List<MessageIndex.Change> changes = new ArrayList<>();
  private volatile boolean isWatched;
  private boolean isReading;
  private int pollCount;

  MessagePoller(
      MessageReader reader,
      IndexReads reads,
      Function<MessageReader.Answer, MessageSnapshot> toSnapshot,
      ScheduledExecutorService eventLoop,
      EventLimits limits) {
    this.reader = reader;
    this.reads = reads;
    this.toSnapshot = toSnapshot;
    this.eventLoop = eventLoop;
    this.limits = limits;
  }

  /** Registers a watcher. If it watches a single message, the next poll reads that message. */
  void add(Watcher watcher) {
    watchers.add(watcher);
    watcher.message().ifPresent(pendingReads::add);
    if (!isWatched) {
      isWatched = true;
      schedulePoll();
    }
  }

  /**
   * Queues ranges of changed messages, which the next poll reads. Ranges beyond {@link #RANGES_MAX}
   * are dropped, which happens only in a flood of changes. Does nothing while no client is
   * watching. May be called from any thread.
   */
  synchronized void onChanges(List<MessageIndex.Change> more) {
    if (isWatched) {
      changes.addAll(more.subList(0, Math.min(more.size(), RANGES_MAX - changes.size())));
    }
  }

  private synchronized List<MessageIndex.Change> takeChanges() {
    List<MessageIndex.Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  private void schedulePoll() {
    var _ = eventLoop.schedule(this::poll, limits.pollMillis(), TimeUnit.MILLISECONDS);
  }

  private void poll() {
    watchers.removeIf(watcher -> !watcher.isWaiting());
    if (watchers.isEmpty()) {
      isWatched = false;
      pendingReads.clear();
      lastEvents.clear();
      takeChanges();
      return;
    }
    schedulePoll();
    IndexStatus index = reader.view().indexStatus();
    watchers.forEach(watcher -> watcher.onIndex(index));
    if (!isReading) {
      Set<MessageId> wanted = selectMessagesToRead();
      if (!wanted.isEmpty()) {
        isReading = reads.read(() -> read(wanted), this::onRead, () -> isReading = false);
        if (!isReading) {
          pendingReads.addAll(wanted);
        }
      }
    }
  }

  private Set<MessageId> selectMessagesToRead() {
    Set<MessageId> wanted = new LinkedHashSet<>(pendingReads);
    pendingReads.clear();
    List<MessageIndex.Change> taken = takeChanges();
    boolean isRefreshDue = pollCount++ % POLLS_PER_REFRESH == 0;
    for (Watcher watcher : watchers) {
      watcher
          .message()
          .filter(id -> isRefreshDue || taken.stream().anyMatch(change -> change.contains(id)))
          .ifPresent(wanted::add);
    }
    List<Watcher> streamWatchers = watchers.stream().filter(w -> w.message().isEmpty()).toList();
    int readLimit =
        wanted.size()
            + Math.min(limits.messagesMax(), EVENTS_MAX / Math.max(1, streamWatchers.size()));
    Map<StreamId, Long> skipped = new HashMap<>();
    for (MessageIndex.Change change : taken) {
      if (streamWatchers.stream().anyMatch(watcher -> watcher.watches(change.stream()))) {
        long index = change.first();
        while (index <= change.last() && wanted.size() < readLimit) {
          wanted.add(new MessageId(change.stream(), index++));
        }
        skipped.merge(change.stream(), change.last() - index + 1, Long::sum);
      }
    }
    streamWatchers.forEach(watcher -> reportSkipped(watcher, skipped));
    return wanted;
  }

  /**
   * Tells a watcher how many changed messages of its streams were not read because too many changed
   * at once. It sends only the total, because an event per message would overload the server's only
   * thread.
   */
  private static void reportSkipped(Watcher watcher, Map<StreamId, Long> skipped) {
    long count = 0;
    for (Map.Entry<StreamId, Long> each : skipped.entrySet()) {
      count += watcher.watches(each.getKey()) ? each.getValue() : 0;
    }
    if (count > 0) {
      watcher.onSkipped(count);
    }
  }

  private Map<MessageId, MessageReader.Answer> read(Set<MessageId> wanted) throws StoreException {
    Map<MessageId, MessageReader.Answer> found = new LinkedHashMap<>();
    for (MessageId id : wanted) {
      found.put(id, reader.find(id));
    }
    return found;
  }

  private void onRead(Map<MessageId, MessageReader.Answer> found) {
    isReading = false;
    found.forEach((id, answer) -> {
      MessageSnapshot snapshot = toSnapshot.apply(answer);
      boolean hasChanged = snapshot.json().isPresent() && recordIfChanged(id, snapshot.event());
      for (Watcher watcher : List.copyOf(watchers)) {
        boolean watchesMessage = watcher.message().equals(Optional.of(id));
        boolean watchesStream = watcher.message().isEmpty() && watcher.watches(id.stream());
        if (watchesMessage || (watchesStream && hasChanged)) {
          watcher.onUpdate(snapshot);
        }
      }
    });
  }

  /**
   * Remembers the server-sent event that describes a message, and returns false if the same event
   * was already remembered for it. Such duplicates occur because the message index reports updates
   * that change nothing, and because messages watched by ID are read periodically.
   */
  private boolean recordIfChanged(MessageId id, Bytes event) {
    Bytes before = lastEvents.remove(id);
    lastEvents.put(id, event);
    if (lastEvents.size() > LAST_EVENTS_MAX) {
      lastEvents.remove(lastEvents.keySet().iterator().next());
    }
    return !event.equals(before);
  }
}
