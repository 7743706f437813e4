package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;

/**
 * A simulated chain that produces blocks in virtual time. Blocks can be reorged until they are
 * final. The chain has one {@link VirtualContracts} for each remote chain added with {@link
 * #connect}, and each replica reads it through {@link #rpc}.
 */
public final class VirtualChain {
  /**
   * The chain's time at the start of a run, in Unix seconds. It is a constant because the simulator
   * reads no real clock.
   */
  public static final long EPOCH_SECONDS = 1_700_000_000L;

  private static final long MILLIS = 1000;

  private final RsmId id;
  private final Timeline time;
  private final ChainProfile profile;
  private final SeededRandom reorgRandom;
  private final long rpcSeed;
  private final VirtualMempool pool;
  private final List<VirtualContracts> contracts = new ArrayList<>();
  private final List<Block> blocks = new ArrayList<>();
  private final List<RpcFaults> faults = new ArrayList<>();
  private final Runnable tick = this::tick;
  private ChainHeads heads;
  private final List<VirtualRpc> headSubscribers = new CopyOnWriteArrayList<>();
  private long haltedUntil;
  private long salt;

  /** Creates a chain that has only its genesis block and no connected chain. */
  public VirtualChain(RsmId id, Timeline time, ChainProfile profile, RandomGenerator random) {
    this.id = id;
    this.time = time;
    this.profile = profile;
    this.reorgRandom = new SeededRandom(random.nextLong());
    this.pool = new VirtualMempool(profile, new SeededRandom(random.nextLong()), id.value());
    this.rpcSeed = random.nextLong();
    long hashSeed = SeededRandom.mix(id.value());
    BlockHead genesis =
        new BlockHead(new BlockRef(0, Block.hash(hashSeed)), Hash32.ZERO, secondsAt(time.now()));
    this.heads = new ChainHeads(genesis, genesis);
    blocks.add(new Block(genesis, hashSeed, List.of(), List.of()));
  }

  /**
   * Deploys the contracts for the streams to and from a remote chain. Must be called before {@link
   * #start}.
   *
   * @param remote the remote chain's first validator set
   */
  public VirtualContracts connect(StakeTable remote, ContractLogic logic, ChainObserver observer) {
    Block genesis = blocks.getFirst();
    if (blocks.size() > 1) {
      throw new IllegalStateException("chain " + id + " has already produced blocks");
    }
    VirtualContracts deployed =
        new VirtualContracts(this, remote, contracts.size(), logic, observer, genesis.head().ref());
    contracts.add(deployed);
    List<VirtualContracts.Mark> marks =
        contracts.stream().map(VirtualContracts::currentMark).toList();
    blocks.set(0, new Block(genesis.head(), genesis.hashSeed(), marks, List.of()));
    return deployed;
  }

  // --- Controls for the simulation ---

  /** Starts block production. The first block is due after one block interval. */
  public void start() {
    time.after(profile.blockMillis(), tick);
  }

  /** Halts block production for the given time, starting now. */
  public void halt(long millis) {
    haltedUntil = Math.max(haltedUntil, time.now() + millis);
  }

  /**
   * Ends the epoch by submitting transactions that announce the next validator set to every
   * connected chain.
   */
  public void endEpoch(StakeTable next) {
    contracts.forEach(each -> pool.send(new Transaction.Call.Announce(each, next)));
  }

  /** Returns a new connector for a replica, without any earlier state, as after a process start. */
  public VirtualRpc rpc(int replica) {
    return new VirtualRpc(this, replica, faults(replica), false);
  }

  /**
   * Returns a connector that does not check its responses for missing logs. Only mutants
   * (deliberate bugs) use it.
   */
  public VirtualRpc trustingRpc(int replica) {
    return new VirtualRpc(this, replica, faults(replica), true);
  }

  /** Returns the faults of a replica's RPC endpoint. */
  public RpcFaults faults(int replica) {
    while (faults.size() <= replica) {
      faults.add(new RpcFaults(time, new SeededRandom(SeededRandom.mix(rpcSeed + faults.size()))));
    }
    return faults.get(replica);
  }

  public RsmId id() {
    return id;
  }

  /** Returns the latest and the finalized block. */
  public ChainHeads heads() {
    return heads;
  }

  /** Returns the chain's time in Unix seconds, against which deadlines are checked. */
  public long nowSeconds() {
    return secondsAt(time.now());
  }

  // --- Block production ---

  private void tick() {
    time.after(profile.blockMillis(), tick);
    if (time.now() < haltedUntil
        || (production() != BlockProduction.REGULAR && !pool.hasExecutable())) {
      return;
    }
    maybeReorg();
    append(secondsAt(time.now()), Integer.MAX_VALUE);
    advanceFinality();
    headSubscribers.forEach(VirtualRpc::hint);
  }

  /** Reorgs some unfinalized blocks, with the profile's probability. */
  private void maybeReorg() {
    int depthMax = Math.min(unfinalizedCount(), profile.reorgDepthMax());
    if (depthMax == 0 || !reorgRandom.happens(profile.reorgPerMille())) {
      return;
    }
    reorg(1 + reorgRandom.nextInt(depthMax));
  }

  /** Returns the number of blocks that are not final yet. */
  private int unfinalizedCount() {
    return (int) (latest().number() - heads.finalized().ref().number());
  }

  /** Replaces the newest {@code depth} blocks, none of which may be final. */
  public void reorg(int depth) {
    if (depth < 1 || depth > unfinalizedCount()) {
      throw new IllegalArgumentException(
          depth + " blocks cannot be reorged: only " + unfinalizedCount() + " are not final");
    }
    contracts.forEach(each -> each.onReorg(depth));
    int keep = blocks.size() - depth;
    List<Block> replaced = List.copyOf(blocks.subList(keep, blocks.size()));
    blocks.subList(keep, blocks.size()).clear();
    contracts.forEach(each -> each.undoTo(latest()));
    pool.restore(replaced.stream().flatMap(block -> block.transactions().stream()).toList());
    salt++;
    for (Block block : replaced) {
      append(block.head().timestampSeconds(), reorgRandom.nextInt(pool.size() + 1));
    }
  }

  private void append(long timestampSeconds, int transactionsMax) {
    Block parent = latest();
    long hashSeed = Block.childSeed(parent.hashSeed(), parent.number() + 1, salt);
    BlockHead head = Block.childHead(parent.head(), hashSeed, timestampSeconds);
    List<Transaction> transactions = pool.takeFor(head.ref().number(), transactionsMax);
    contracts.forEach(each -> each.onBlock(head.ref()));
    for (Transaction transaction : transactions) {
      boolean isSuccess = transaction.call().contracts().execute(transaction, head);
      transaction.onMined(head.ref(), isSuccess);
    }
    List<VirtualContracts.Mark> marks =
        contracts.stream().map(each -> each.endBlock(hashSeed)).toList();
    blocks.add(new Block(head, hashSeed, marks, transactions));
    heads = new ChainHeads(head, heads.finalized());
  }

  private void advanceFinality() {
    long target = latest().number() - profile.finalityBlocks();
    long from = heads.finalized().ref().number() + 1;
    for (long number = from; number <= target; number++) {
      Block block = block(number);
      heads = new ChainHeads(heads.latest(), block.head());
      contracts.forEach(each -> each.onFinalized(block));
    }
  }

  // --- Access for connectors ---

  /**
   * Returns the contracts for the streams to and from a remote chain.
   *
   * @throws IllegalArgumentException if that chain is not connected
   */
  VirtualContracts contracts(RsmId other) {
    return contracts.stream()
        .filter(each -> each.remote().rsm().equals(other))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException("chain " + id + " has no contracts for chain " + other));
  }

  Block latest() {
    return blocks.getLast();
  }

  Block finalized() {
    return block(heads.finalized().ref().number());
  }

  Block block(long number) {
    return blocks.get((int) number);
  }

  boolean isOnChain(BlockRef ref) {
    return ref.number() < blocks.size() && block(ref.number()).head().ref().equals(ref);
  }

  long finalityBlocks() {
    return profile.finalityBlocks();
  }

  BlockProduction production() {
    return profile.production();
  }

  VirtualMempool pool() {
    return pool;
  }

  void addHeadSubscriber(VirtualRpc rpc) {
    headSubscribers.add(rpc);
  }

  void removeHeadSubscriber(VirtualRpc rpc) {
    headSubscribers.remove(rpc);
  }

  private static long secondsAt(long millis) {
    return EPOCH_SECONDS + millis / MILLIS;
  }
}
