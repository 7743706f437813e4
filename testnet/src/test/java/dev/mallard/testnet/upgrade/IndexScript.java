package dev.mallard.testnet.upgrade;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Applies seeded updates to a message index, and records its responses to seeded queries. It also
 * runs on the newest release's jars. The fixtures hold its results on older releases, so its steps
 * must not change.
 */
public final class IndexScript {
  /** The first step of the script that may rewind a stream. */
  static final int FIRST_REWIND = 60;

  private static final StreamId OUT = new StreamId(new RsmId(1), new RsmId(2));
  private static final StreamId MARKERS = new StreamId(new RsmId(1), new RsmId(3));
  private static final List<StreamId> STREAMS = List.of(OUT, OUT.reverse());
  private static final int[] BUNDLE_SIZES = {1, 64, 3, 17, 1, 130, 2, 65};
  private static final int ACCOUNTS = 9;

  /**
   * The script gives finalized stages times at or above this value, and all other stages lower
   * times.
   */
  private static final long FINAL_MILLIS = 1_000_000_000;

  private static final BridgeAddress BRIDGE = address(0);

  private final MessageIndex index;
  private final int step;
  private final SplittableRandom random;
  private final List<String> responses;

  private IndexScript(MessageIndex index, long seed, int step, List<String> responses) {
    this.index = index;
    this.step = step;
    this.random = new SplittableRandom(seed * 1_000_000 + step);
    this.responses = responses;
  }

  /** Takes the arguments of {@link #run}, and then the file for the responses. */
  public static void main(String[] args) throws Exception {
    Files.write(
        Path.of(args[5]),
        run(
            Path.of(args[0]),
            Long.parseLong(args[1]),
            Integer.parseInt(args[2]),
            Integer.parseInt(args[3]),
            Integer.parseInt(args[4])));
  }

  /**
   * Runs the steps from {@code from} up to, but excluding, {@code end}, and returns the index's
   * responses. It reopens the store at every 50th step.
   */
  static List<String> run(Path folder, long seed, int kept, int from, int end)
      throws StoreException {
    List<String> responses = new ArrayList<>();
    int step = from;
    while (step < end) {
      try (BridgeStore store = open(folder, kept)) {
        do {
          IndexScript script = new IndexScript(store.messages(), seed, step, responses);
          script.update();
          script.query();
          step++;
        } while (step < end && step % 50 != 0);
      }
    }
    return responses;
  }

  static BridgeStore open(Path folder, int kept) throws StoreException {
    int bytes = 8 << 20;
    return BridgeStore.open(
        folder,
        new StoreIdentity(OUT.source(), address(1), STREAMS),
        new StoreLimits(64, bytes, 64, bytes, bytes, 65_536, kept, 200, bytes, bytes, bytes, 128),
        UnaryOperator.identity(),
        Map.of(OUT.source(), BRIDGE, OUT.destination(), BRIDGE),
        Map.of());
  }

  /** Bundles arrive out of order, repeatedly or never. A repeated outcome stands for a reorg. */
  private void update() throws StoreException {
    StreamId stream = pick(STREAMS);
    int bundle = recentBundle();
    long first = firstIndex(bundle);
    long end = firstIndex(bundle + 1);
    index.onEntries(
        stream,
        bundle + 1,
        1 + bundle / 9,
        LongStream.range(first, end).mapToObj(this::entry).toList(),
        stream.equals(OUT)
            ? LongStream.range(first, end).mapToObj(i -> hash(-i / 3 - 1)).toList()
            : List.of());
    awaitWritten(0);
    long one = random.nextLong(first, end);
    index.onStage(
        stream,
        one,
        end + 2,
        pick(List.copyOf(EnumSet.range(MessageStage.SENT, MessageStage.QUACKED))),
        step);
    List<Outcome> outcomes =
        LongStream.range(one, end).mapToObj(_ -> pick(List.of(Outcome.values()))).toList();
    MessageStage stage = pick(List.of(MessageStage.EXECUTED, MessageStage.RECEIPT));
    switch (random.nextInt(step < FIRST_REWIND ? 9 : 10)) {
      case 0, 1, 2 -> index.onOutcomes(stream, one, outcomes, stage, hash(step), step);
      case 3 ->
          reportFinal(
              stream,
              one,
              stage == MessageStage.RECEIPT ? executedIfEven(one, outcomes) : outcomes,
              stage);
      case 4 -> index.onFailure(stream, one, Bytes.ofUnsignedInt(step));
      case 5 -> index.onRetried(stream, one, hash(step), step, mayFinalizeRetry(stream, one));
      case 6 -> {
        // This script reports a latest block first. Release 0.2.0 wrongly omits a delay that
        // only a finalized block reports; MessageDetailsIndexTest covers that case. It also
        // wrongly shows a local delay for an executed outgoing transfer.
        long delayed = one + one % 2;
        index.onDelay(OUT.reverse(), delayed, delay(step), false);
        if (random.nextBoolean()) {
          index.onDelay(OUT.reverse(), delayed, delay(step), true);
        }
      }
      case 7 -> index.onAnswer(stream, one + one % 2, step);
      case 8 -> {
        if (timeOf(stream, one, stage) < FINAL_MILLIS) {
          index.onFact(
              stream,
              one,
              pick(List.of(MessageStage.SENT, stage)),
              new EntryFact(hash(step), step, Optional.empty(), Bytes.EMPTY, Optional.empty()));
        }
      }
      default -> index.onRewound(stream, first - 1, !stream.equals(OUT));
    }
    awaitWritten(2);
  }

  /**
   * Finalizes what the latest blocks showed. Where the two differ, 0.2.0 shows the latest blocks,
   * and this version the finalized ones; IndexHistoryTest covers that.
   */
  private void reportFinal(StreamId stream, long first, List<Outcome> outcomes, MessageStage stage)
      throws StoreException {
    long millis = FINAL_MILLIS + 1_000L * step;
    index.onOutcomes(stream, first, outcomes, stage, hash(step), millis);
    awaitWritten(1);
    int count = 0;
    while (count < outcomes.size() && timeOf(stream, first + count, stage) == millis) {
      count++;
    }
    if (count > 0) {
      index.onFinal(stream, first, outcomes.subList(0, count), stage, hash(step), millis);
    }
  }

  /** Release 0.2.0 does not show the time of a finalized retry of a retryable message. */
  private boolean mayFinalizeRetry(StreamId stream, long at) throws StoreException {
    return index
        .find(stream, at)
        .filter(message -> (message.flags() & OutboxEntry.KEEP) == 0)
        .isPresent();
  }

  private long timeOf(StreamId stream, long at, MessageStage stage) throws StoreException {
    Matcher time = Pattern.compile(stage + "=([0-9]+)").matcher(index.find(stream, at).toString());
    return time.find() ? Long.parseLong(time.group(1)) : 0;
  }

  /**
   * Sets the outcome of each message with an even index to executed. Only those messages get an
   * unhandled response, and this version and 0.2.0 differ on purpose for an unhandled response that
   * reports a failure. {@link UnhandledResponses} tests that difference separately.
   */
  private static List<Outcome> executedIfEven(long first, List<Outcome> outcomes) {
    return IntStream.range(0, outcomes.size())
        .mapToObj(i -> (first + i) % 2 == 0 ? Outcome.EXECUTED : outcomes.get(i))
        .toList();
  }

  /** Lists the outcomes whose receipt the index reports although the response needs a retry. */
  static final class UnhandledResponses {
    private UnhandledResponses() {}

    static List<String> reported(Path folder) throws StoreException {
      List<String> reported = new ArrayList<>();
      try (BridgeStore store = open(folder, 500)) {
        MessageIndex index = store.messages();
        for (Outcome outcome : Outcome.values()) {
          int at = outcome.code();
          IndexScript script = new IndexScript(index, 1, at, List.of());
          index.onEntries(OUT, at, 1, List.of(script.entry(at)), List.of(hash(-at)));
          index.onStage(OUT, at, at, MessageStage.SENT, at);
          index.onAnswer(OUT, at, at);
          index.onFinal(OUT, at, List.of(outcome), MessageStage.RECEIPT, hash(at), at);
          script.awaitWritten(0);
          if (index.facts(OUT, at).size() == 2) {
            reported.add(outcome.name());
          }
        }
      }
      return reported;
    }
  }

  /**
   * Waits until the index has written and pruned all updates so far. It writes two marker updates
   * in turn, because the first marker becomes readable before the pruning of its batch is done.
   */
  private void awaitWritten(int phase) throws StoreException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    for (int round = 0; round < 2; round++) {
      TransferDelay marker = delay(6 * step + 2 * phase + round);
      index.onDelay(MARKERS, 1, marker, false);
      while (!index.delayed(MARKERS, false).containsValue(marker)) {
        if (System.nanoTime() - deadline > 0) {
          throw new IllegalStateException("the index has stopped at step " + step);
        }
        Thread.onSpinWait();
      }
    }
  }

  private void query() throws StoreException {
    StreamId stream = pick(STREAMS);
    int bundle = recentBundle();
    long one = random.nextLong(firstIndex(bundle), firstIndex(bundle + 1));
    record(index.find(stream, one).map(IndexScript::describe));
    record(List.of(index.facts(stream, one), index.delayed(stream, random.nextBoolean())));
    Optional<StreamId> ofStream = sometimes(stream);
    Optional<Hash32> transaction =
        sometimes(hash(random.nextBoolean() ? -one / 3 - 1 : step - random.nextInt(9)));
    Optional<Bytes> sender = sometimes(account());
    Optional<BridgeAddress> account = sometimes(address(random.nextInt(ACCOUNTS)));
    Optional<MessageStage> stage = sometimes(pick(List.of(MessageStage.values())));
    Optional<String> before = Optional.empty();
    do {
      MessageIndex.Page page =
          index.search(
              new MessageQuery(
                  ofStream,
                  transaction,
                  sender,
                  account,
                  Optional.empty(),
                  stage.map(wanted -> message -> message.toString().contains(wanted + "=")),
                  before,
                  pick(List.of(1, 7, 64, 200))));
      page.messages().forEach(message -> record(describe(message)));
      before = page.next();
      record(before);
    } while (before.isPresent());
  }

  private void record(Object response) {
    responses.add(step + ": " + response);
  }

  /**
   * Describes a message by editing its {@code toString()}. Its accessors cannot be used, because in
   * release 0.2.0 the record names one component differently and has no accounts.
   */
  private static String describe(MessageRecord message) {
    String text = message.toString().replaceFirst("[a-z]+=MessageOutcome", "");
    int times = text.indexOf('{') + 1;
    return text.substring(0, times)
        + Stream.of(text.substring(times, text.indexOf('}')).split(", ", -1)).sorted().toList();
  }

  private OutboxEntry entry(long at) {
    Bytes payload = Bytes.concatenate(Bytes.repeat((byte) at, 60), account(), account(), account());
    Bytes sender = random.nextBoolean() ? Bytes.wrap(BRIDGE.toBytes()) : account();
    // Only even indices are delayed. The TokenBridge's messages there are valid transfers, because
    // release 0.2.0 wrongly hides the delay of a message that it has not parsed.
    boolean isTransfer = at % 2 == 0 && sender.equals(Bytes.wrap(BRIDGE.toBytes()));
    return new OutboxEntry(
        at,
        sender,
        account(),
        0,
        flags(at),
        random.nextInt(1_000),
        BigInteger.ONE,
        payload.slice(0, pick(isTransfer ? List.of(100, 120) : List.of(9, 100, 120))));
  }

  /**
   * Returns random flags, in which {@code KEEP} depends only on the index. An entry that the script
   * repeats is thus always or never retryable, which {@link #mayFinalizeRetry} relies on.
   */
  private int flags(long at) {
    return (random.nextInt(32) & ~OutboxEntry.KEEP) | (at % 4 < 2 ? OutboxEntry.KEEP : 0);
  }

  private int recentBundle() {
    return Math.max(0, step / 3 - random.nextInt(random.nextInt(10) == 0 ? 30 : 3));
  }

  private static long firstIndex(int bundle) {
    long first = 1;
    for (int earlier = 0; earlier < bundle; earlier++) {
      first += BUNDLE_SIZES[earlier % BUNDLE_SIZES.length];
    }
    return first;
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private <T> Optional<T> sometimes(T value) {
    return random.nextInt(4) == 0 ? Optional.of(value) : Optional.empty();
  }

  private Bytes account() {
    return Bytes.wrap(address(random.nextInt(ACCOUNTS)).toBytes());
  }

  private static BridgeAddress address(int number) {
    return BridgeAddress.of(
        Bytes.repeat((byte) (number + 1), BridgeAddress.ADDRESS_BYTES).toArray());
  }

  private static Hash32 hash(long number) {
    return Hash32.of(ByteBuffer.allocate(Hash32.HASH_BYTES).putLong(number).array());
  }

  private static TransferDelay delay(int id) {
    return new TransferDelay(id, TransferDelay.State.LIMIT, 0);
  }
}
