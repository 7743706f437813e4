package dev.mallard.testnet.campaign.chain;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.campaign.schedule.Schedule.Cadence;
import dev.mallard.testnet.sim.chain.SeededRandom;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The true state of one model chain, which produces blocks according to the schedule. */
public final class ModelChain {

  /** The Outbox's address on every chain. */
  public static final BridgeAddress OUTBOX = BridgeAddress.fromHex("0x" + "a1".repeat(20));

  /** The Inbox's address on every chain. */
  public static final BridgeAddress INBOX = BridgeAddress.fromHex("0x" + "a2".repeat(20));

  /** The StakeRegistry's address on every chain. */
  public static final BridgeAddress REGISTRY = BridgeAddress.fromHex("0x" + "a3".repeat(20));

  /** The Unix time at which a run begins, in seconds. */
  public static final long START_SECONDS = 1_800_000_000;

  private static final int ON_DEMAND_MILLIS = 1_000;
  private static final int BLOCK_MILLIS_MAX = 20_000;
  private static final int BLOCKS_PER_REORG = 40;
  private static final int MESSAGES_PER_BLOCK_MAX = 150;

  private final Schedule schedule;
  private final int side;
  private final Schedule.Chain spec;
  private final Timeline time;
  private final StakeTable validators;
  private final StakeTable remote;
  private final SplittableRandom random;
  private final Minimums minimums;
  private final ModelPool pool;
  private final List<ModelBlock> blocks = new ArrayList<>();

  /**
   * The heights of the latest and the finalized block, keyed by each time at which a block was
   * produced.
   */
  private final NavigableMap<Long, Heights> history = new TreeMap<>();

  private final Deque<OutboxEntry> messages = new ArrayDeque<>();
  private final Map<Hash32, ModelBlock> mined = new HashMap<>();
  private final List<BlockEntries> finalEntries = new ArrayList<>();
  private Consumer<ModelBlock> onBlock = block -> {};
  private long finalized = 1;

  /** The chain as it was before the last reorg of finalized blocks; empty if there was none. */
  private List<ModelBlock> abandoned = List.of();

  private long replacedAtMillis;

  /** The numbers of the newest and the finalized block. */
  public record Heights(long latest, long finalized) {}

  /** Creates a chain whose contracts were deployed in block 1. */
  public ModelChain(
      Schedule schedule, int side, Timeline time, StakeTable validators, StakeTable remote) {
    this.schedule = schedule;
    this.side = side;
    this.spec = schedule.chains().get(side);
    this.time = time;
    this.validators = validators;
    this.remote = remote;
    this.random = new SplittableRandom(SeededRandom.mix(schedule.seed()) + side);
    this.minimums = new Minimums(schedule, side, time);
    this.pool = new ModelPool(validators.size(), minimums);
    BlockBuilder empty = new BlockBuilder(outgoing(), ModelState.empty(validators.size()), rules());
    blocks.add(empty.seal(nextHead(Hash32.ZERO)));
    blocks.add(empty.seal(nextHead(latest().head().ref().hash())));
    history.put(Long.MIN_VALUE, new Heights(1, 1));
  }

  /** Starts producing blocks, and passes each one to the listener. */
  public void start(Consumer<ModelBlock> listener) {
    onBlock = listener;
    time.after(ON_DEMAND_MILLIS, this::slot);
  }

  private void slot() {
    long now = time.now();
    if (!schedule.any(now, now, fault -> fault.part() == Fault.Part.HALT && fault.side() == side)) {
      if (latest().number() > finalized && random.nextInt(BLOCKS_PER_REORG) == 0) {
        long height = latest().number();
        undoTo(finalized);
        while (latest().number() < height) {
          produce(true);
        }
      }
      boolean isEmptyDue = now - history.lastKey() >= spec.blockMillis() || history.size() == 1;
      produce(
          spec.cadence() == Cadence.PERIODIC
              || (spec.cadence() == Cadence.RARE_EMPTY && isEmptyDue));
    }
    time.after(slotMillis(now), this::slot);
  }

  private int slotMillis(long nowMillis) {
    int normalMillis = spec.cadence() == Cadence.PERIODIC ? spec.blockMillis() : ON_DEMAND_MILLIS;
    return switch (ChainRules.variant(schedule, side, nowMillis, Fault.Part.CADENCE)) {
      case -1 -> normalMillis;
      case 0 -> normalMillis / 3;
      default -> Math.min(BLOCK_MILLIS_MAX, normalMillis * 6);
    };
  }

  private void produce(boolean mayBeEmpty) {
    BlockBuilder builder = new BlockBuilder(outgoing(), latest().state(), rules());
    for (int i = 0; i < MESSAGES_PER_BLOCK_MAX && !messages.isEmpty(); i++) {
      builder.send(messages.remove());
    }
    int first = random.nextInt(validators.size());
    for (int i = 0; i < validators.size(); i++) {
      int sender = (first + i) % validators.size();
      builder.include(pool, sender, validators.keyOf(sender));
    }
    if (builder.isEmpty() && !mayBeEmpty) {
      return;
    }
    ModelBlock block = builder.seal(nextHead(latest().head().ref().hash()));
    blocks.add(block);
    block.receipts().forEach(receipt -> mined.put(receipt.transaction().hash(), block));
    while (finalized < block.number() - spec.finalityDepth()) {
      block(++finalized).entries().ifPresent(finalEntries::add);
    }
    history.put(time.now(), new Heights(block.number(), finalized));
    onBlock.accept(block);
  }

  private BlockHead nextHead(Hash32 parent) {
    BlockRef ref = new BlockRef(blocks.size(), ModelBlock.hash(blocks.size(), random.nextLong()));
    return new BlockHead(ref, parent, START_SECONDS + time.now() / 1000);
  }

  /**
   * Replaces all blocks from the given number on, even finalized ones, with a branch that is one
   * block longer.
   */
  public void replaceFrom(long number) {
    abandoned = List.copyOf(blocks);
    replacedAtMillis = time.now();
    long height = latest().number();
    undoTo(number - 1);
    finalized = Math.min(finalized, number - 1);
    finalEntries.removeIf(entries -> entries.block().ref().number() >= number);
    while (latest().number() <= height) {
      produce(true);
    }
  }

  private void undoTo(long number) {
    while (latest().number() > number) {
      ModelBlock block = blocks.removeLast();
      for (ModelBlock.Receipt receipt : block.receipts()) {
        mined.remove(receipt.transaction().hash());
        pool.restore(receipt.transaction());
      }
      block.logs().reversed().stream()
          .flatMap(log -> log.entry().stream())
          .filter(entry -> !entry.has(OutboxEntry.SYSTEM))
          .forEach(messages::addFirst);
    }
  }

  /** Queues a user's message. Its index is assigned when a block includes it. */
  public void send(OutboxEntry message) {
    messages.add(message);
  }

  /**
   * Submits a transaction to the pool, and returns the rejection message, or empty if it was
   * accepted.
   */
  public Optional<String> offer(ModelTransaction transaction) {
    return pool.add(transaction, latest().state().nonces().get(transaction.sender()), rules());
  }

  /** Returns the current prices and limits. */
  public ChainRules rules() {
    return ChainRules.at(schedule, side, time.now());
  }

  /**
   * Returns the heights of the latest and the finalized block at the given past or present time.
   */
  public Heights heightsAt(long millis) {
    return history.floorEntry(millis).getValue();
  }

  /** Returns the canonical block with the given number, which must not exceed the latest. */
  public ModelBlock block(long number) {
    return blocks.get((int) number);
  }

  /**
   * Returns the block with the given number, as seen by an RPC endpoint that last synced at the
   * given time. If that time is before a reorg of finalized blocks, the block comes from the
   * abandoned branch.
   */
  public ModelBlock blockAsOf(long millis, long number) {
    return millis < replacedAtMillis && number < abandoned.size()
        ? abandoned.get((int) number)
        : block(number);
  }

  public ModelBlock latest() {
    return blocks.getLast();
  }

  /** Returns the newest finalized block. */
  public ModelBlock finalized() {
    return block(finalized);
  }

  /** Returns the block at the height that was finalized at the given time. */
  public ModelBlock finalizedAt(long millis) {
    return block(heightsAt(millis).finalized());
  }

  /** Returns the entries of each finalized block that has any, in order. */
  public List<BlockEntries> finalEntries() {
    return Collections.unmodifiableList(finalEntries);
  }

  /** Returns the block that includes the transaction, or empty if it is not mined. */
  public Optional<ModelBlock> blockOf(Hash32 transaction) {
    return Optional.ofNullable(mined.get(transaction));
  }

  /** Returns whether any user's message is waiting for a block. */
  public boolean hasPendingMessages() {
    return !messages.isEmpty();
  }

  public Minimums minimums() {
    return minimums;
  }

  public ModelPool pool() {
    return pool;
  }

  /** Returns this chain's parameters from the schedule. */
  public Schedule.Chain spec() {
    return spec;
  }

  /** Returns this chain's validator set. */
  public StakeTable validators() {
    return validators;
  }

  /** Returns the validator set of the remote chain to which this chain is bridged. */
  public StakeTable remote() {
    return remote;
  }

  /** Returns the stream that this chain sends. */
  public StreamId outgoing() {
    return new StreamId(validators.rsm(), remote.rsm());
  }
}
