package dev.mallard.node.api;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/** An in-memory message index that tests fill. It can simulate slow or failing reads. */
final class FakeMessageIndex implements MessageIndex {
  static final Bytes SENDER = Bytes.fromHexString("0x00000000000000000000000000000000000000aa");
  static final BridgeAddress ACCOUNT =
      BridgeAddress.fromHex("0x2222222222222222222222222222222222222222");

  /** A transfer of 42 units of chain 1's native token from {@link #ACCOUNT} to another account. */
  static final TokenTransfer TRANSFER =
      new TokenTransfer(
          Bytes.fromHexString(
              "0x0000000000000001"
                  + "00".repeat(20)
                  + "0".repeat(62)
                  + "2a"
                  + "22".repeat(20)
                  + "33".repeat(20)));

  /** The ABI-encoded revert data of {@code Error("full")}. */
  private static final Bytes REASON =
      Bytes.fromHexString(
          "0x08c379a0"
              + "0".repeat(62)
              + "20"
              + "0".repeat(63)
              + "4"
              + "66756c6c"
              + "0".repeat(56));

  static final Hash32 TRANSACTION = Hash32.fromHex("0x" + "ab".repeat(32));

  private final List<MessageRecord> records = new ArrayList<>();
  private volatile boolean broken;
  private volatile Consumer<List<Change>> listener = changes -> {};
  private volatile CountDownLatch gate = new CountDownLatch(0);
  private volatile CountDownLatch searchGate = new CountDownLatch(0);
  private volatile int searchMillis;

  /**
   * Adds or replaces message {@code index} of the stream, as a message that has passed every {@link
   * MessageStage} up to and including {@code last}.
   */
  void add(StreamId stream, long index, MessageStage last, Optional<Outcome> outcome) {
    add(stream, index, last, outcome, Optional.empty(), Optional.empty());
  }

  /**
   * Adds or replaces a message, and notifies the change listener.
   *
   * @param delay the delay of the message's token payout, if any
   * @param untakenAnswer the ID of the message that carried the response to this message, if the
   *     sending contract failed to handle that response
   */
  void add(
      StreamId stream,
      long index,
      MessageStage last,
      Optional<Outcome> outcome,
      Optional<TransferDelay> delay,
      Optional<MessageId> untakenAnswer) {
    put(stream, index, last, outcome, delay, untakenAnswer);
    listener.accept(List.of(new Change(stream, index, index)));
  }

  /**
   * Reports the stream's messages 1 to {@code count} as changed, in a single call of the change
   * listener with one {@code Change} per message.
   */
  void change(StreamId stream, int count) {
    listener.accept(
        LongStream.rangeClosed(1, count).mapToObj(i -> new Change(stream, i, i)).toList());
  }

  @Override
  public void setChangeListener(Consumer<List<Change>> newListener) {
    listener = newListener;
  }

  private synchronized void put(
      StreamId stream,
      long index,
      MessageStage last,
      Optional<Outcome> outcome,
      Optional<TransferDelay> delay,
      Optional<MessageId> untakenAnswer) {
    records.removeIf(record -> record.stream().equals(stream) && record.index() == index);
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    for (MessageStage stage : MessageStage.values()) {
      if (stage.compareTo(last) <= 0) {
        times.put(stage, 1_700_000_000_000L + times.size() * 1_000L);
      }
    }
    records.add(
        new MessageRecord(
            stream,
            index,
            1,
            3,
            SENDER,
            SENDER,
            OutboxEntry.RECEIPT,
            Long.MAX_VALUE,
            100,
            Optional.of(TRANSFER),
            Optional.of(TRANSACTION),
            new MessageOutcome(
                Optional.empty(),
                Optional.empty(),
                outcome,
                outcome.filter(o -> o == Outcome.FAILED).map(o -> REASON),
                delay,
                untakenAnswer,
                times),
            TransferAccounts.NONE));
  }

  synchronized void insert(MessageRecord message) {
    records.add(message);
  }

  void failReads() {
    broken = true;
  }

  /** Makes all reads block until the latch is released. */
  void holdReads(CountDownLatch latch) {
    gate = latch;
  }

  /** Makes each later search take the given number of milliseconds. */
  void slowSearches(int millis) {
    searchMillis = millis;
  }

  /** Makes searches block until the latch is released. Lookups by ID are not affected. */
  void holdSearches(CountDownLatch latch) {
    searchGate = latch;
  }

  @Override
  public void onEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions) {
    throw new UnsupportedOperationException("the REST interface only reads");
  }

  @Override
  public void onStage(StreamId stream, long first, long last, MessageStage stage, long wallMillis) {
    throw new UnsupportedOperationException("the REST interface only reads");
  }

  @Override
  public void onOutcomes(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long wallMillis) {
    throw new UnsupportedOperationException("the REST interface only reads");
  }

  @Override
  public void onFailure(StreamId stream, long index, Bytes reason) {
    throw new UnsupportedOperationException("the REST interface only reads");
  }

  @Override
  public synchronized Optional<MessageRecord> find(StreamId stream, long index)
      throws StoreException {
    onRead(gate);
    return records.stream().filter(r -> r.stream().equals(stream) && r.index() == index).findAny();
  }

  @Override
  public Page search(MessageQuery query) throws StoreException {
    onRead(gate);
    onRead(searchGate);
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(searchMillis));
    int from = query.before().map(FakeMessageIndex::offsetOf).orElse(0);
    List<MessageRecord> matching;
    synchronized (this) {
      matching = records.reversed().stream().filter(r -> matches(query, r)).toList();
    }
    int to = Math.min(matching.size(), from + query.limit());
    Optional<String> next = to < matching.size() ? Optional.of("p" + to) : Optional.empty();
    return new Page(matching.subList(from, to), next);
  }

  private void onRead(CountDownLatch latch) throws StoreException {
    if (broken) {
      throw new StoreException("/secret/folder is damaged");
    }
    try {
      latch.await();
    } catch (InterruptedException stopped) {
      throw new StoreException("stopped", stopped);
    }
  }

  private static int offsetOf(String before) {
    if (!before.matches("p[0-9]{1,6}")) {
      throw new IllegalArgumentException("no page returned that");
    }
    return Integer.parseInt(before.substring(1));
  }

  private static boolean matches(MessageQuery query, MessageRecord record) {
    return query.stream().map(record.stream()::equals).orElse(true)
        && query.sender().map(record.sender()::equals).orElse(true)
        && query.party().map(party -> party.matches(record)).orElse(true)
        && query.account().map(TRANSFER.accounts()::contains).orElse(true)
        && query
            .transaction()
            .map(tx -> record.sourceTransaction().equals(Optional.of(tx)))
            .orElse(true)
        && query.filter().map(filter -> filter.test(record)).orElse(true);
  }
}
