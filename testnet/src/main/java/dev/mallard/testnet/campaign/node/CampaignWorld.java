package dev.mallard.testnet.campaign.node;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.campaign.chain.ModelBlock;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.chain.ModelTransaction;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.sim.chain.SeededRandom;
import dev.mallard.testnet.sim.disk.CrashOutcome;
import dev.mallard.testnet.sim.forward.PooledBodies;
import dev.mallard.testnet.sim.plan.SimSignatures;
import dev.mallard.testnet.sim.time.Fibers;
import dev.mallard.testnet.sim.time.Timeline;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Everything that one run of the fault campaign simulates: two chains, their validators' bridge
 * nodes, and users who send messages. All share one virtual clock.
 */
public final class CampaignWorld {

  static final SimSignatures SIGNATURES = new SimSignatures();

  private static final long FIRST_CHAIN_ID = 1_001;
  private static final int PEER_DELAY_MILLIS = 10;
  private static final int MESSAGES_PER_BURST = 12;
  private static final int BURST_MAX = 70;

  /**
   * The upper limit on the mean interval between user messages in the first 30 seconds of a run, so
   * that even a run with little traffic has messages before its first fault.
   */
  private static final int EARLY_MESSAGE_MILLIS = 10_000;

  private static final Bytes USER = Bytes.repeat((byte) 0x0b, BridgeAddress.ADDRESS_BYTES);

  private final Schedule schedule;
  private final Timeline time = new Timeline();
  private final Fibers fibers;
  private final SplittableRandom random;
  private final Consumer<String> trace;
  private final List<ModelChain> chains = new ArrayList<>();
  private final Map<ReplicaId, CampaignNode> nodes = new LinkedHashMap<>();
  private final List<Observer> observers = new ArrayList<>();
  private final Observer all = new AllObservers();

  /** A listener for the events of a run. */
  public interface Observer {

    /**
     * Called before a node writes a record to its journal. If the record is an outgoing bundle, the
     * node attests that bundle as soon as the write is durable.
     */
    default void onWrite(CampaignNode node, StoreWrite write) {}

    /** Called when a node sends a transaction to one of its endpoints. */
    default void onOffer(CampaignNode node, int endpoint, ModelTransaction transaction) {}

    /** Called when a chain has produced a block. */
    default void onBlock(int side, ModelBlock block) {}

    /** Called before a chain replaces its finalized blocks, starting at block {@code from}. */
    default void onReorg(int side, long from) {}

    /** Called when an exception has terminated one of a node's threads or streams. */
    default void onCrash(Throwable cause) {}

    /** Called every few seconds of virtual time. */
    default void onTick() {}
  }

  private final class AllObservers implements Observer {
    @Override
    public void onWrite(CampaignNode node, StoreWrite write) {
      observers.forEach(observer -> observer.onWrite(node, write));
    }

    @Override
    public void onOffer(CampaignNode node, int endpoint, ModelTransaction transaction) {
      observers.forEach(observer -> observer.onOffer(node, endpoint, transaction));
    }

    @Override
    public void onCrash(Throwable cause) {
      observers.forEach(observer -> observer.onCrash(cause));
    }

    @Override
    public void onTick() {
      observers.forEach(Observer::onTick);
    }
  }

  /**
   * Creates the chains and validators of a schedule. {@code trace} receives a line for each notable
   * event.
   */
  public CampaignWorld(Schedule schedule, Consumer<String> trace) {
    this.schedule = schedule;
    this.trace = trace;
    this.random = new SplittableRandom(SeededRandom.mix(schedule.seed()) - 1);
    this.fibers = new Fibers(time, all::onCrash);
    for (int side = 0; side < 2; side++) {
      chains.add(new ModelChain(schedule, side, time, table(side), table(1 - side)));
    }
    for (int side = 0; side < 2; side++) {
      for (int position = 0; position < chain(side).validators().size(); position++) {
        CampaignNode node = new CampaignNode(this, side, position);
        nodes.put(node.id(), node);
      }
    }
  }

  static BridgeKey key(int side, int position) {
    return BridgeKey.of(SIGNATURES, SimSignatures.privateKey(FIRST_CHAIN_ID + side, position));
  }

  private StakeTable table(int side) {
    int size = schedule.chains().get(side).nodes().size();
    List<Validator> validators =
        IntStream.range(0, size)
            .mapToObj(i -> new Validator(i, key(side, i).address(), Stake.of(1)))
            .toList();
    return new StakeTable(
        new RsmId(FIRST_CHAIN_ID + side), Epoch.FIRST, validators, FaultModel.bft(Stake.of(size)));
  }

  /**
   * Starts the chains, nodes and users, and schedules the faults that act at one moment, such as
   * restarts and reorgs.
   */
  public void start(List<? extends Observer> newObservers) {
    observers.addAll(newObservers);
    for (int side = 0; side < 2; side++) {
      int own = side;
      chain(side).start(block -> observers.forEach(observer -> observer.onBlock(own, block)));
      sendMessages(side);
    }
    startAndKillNodes();
    for (Fault fault : schedule.faults()) {
      time.after(fault.fromMillis(), () -> begin(fault));
      time.after(fault.untilMillis(), this::startAndKillNodes);
    }
  }

  private void begin(Fault fault) {
    trace("begins: " + fault);
    startAndKillNodes();
    List<BlockEntries> sent = chain(fault.side()).finalEntries();
    if (fault.part() == Fault.Part.REORG && !sent.isEmpty()) {
      long from = sent.getLast().block().ref().number();
      observers.forEach(observer -> observer.onReorg(fault.side(), from));
      chain(fault.side()).replaceFrom(from);
    }
  }

  private void startAndKillNodes() {
    for (CampaignNode node : nodes.values()) {
      node.followSchedule(random.nextBoolean() ? CrashOutcome.KEPT : CrashOutcome.LOST);
    }
  }

  /**
   * Sends one user message from the given chain, or occasionally many at once, and schedules the
   * next call. The last call happens when the run's last fault ends.
   */
  private void sendMessages(int side) {
    BigInteger fee = chain(side).spec().isFree() ? BigInteger.ZERO : BigInteger.TEN;
    boolean isBurst = schedule.messageMillis() > 1_000 && random.nextInt(MESSAGES_PER_BURST) == 0;
    for (int count = isBurst ? random.nextInt(BURST_MAX) : 0; count >= 0; count--) {
      Bytes payload = Bytes.ofUnsignedLong(random.nextLong(Long.MAX_VALUE));
      long gas = random.nextInt(30_000, 200_000);
      chain(side).send(new OutboxEntry(0, USER, USER, gas, 0, 0, fee, payload));
    }
    long remaining = schedule.endMillis() - time.now();
    int mean =
        time.now() < 3 * EARLY_MESSAGE_MILLIS
            ? Math.min(EARLY_MESSAGE_MILLIS, schedule.messageMillis())
            : schedule.messageMillis();
    if (remaining > 0) {
      time.after(Math.min(remaining, random.nextInt(2 * mean)), () -> sendMessages(side));
    }
  }

  /**
   * Returns a node's transport to its peers. It loses a message only if the receiving process is
   * down.
   */
  PeerTransport transport(CampaignNode from) {
    return new PeerTransport() {
      @Override
      public boolean send(ReplicaId to, PeerMessage message) {
        CampaignNode receiver = Objects.requireNonNull(nodes.get(to));
        time.after(
            PEER_DELAY_MILLIS,
            () ->
                receiver
                    .process()
                    .ifPresent(it ->
                        it.router()
                            .onMessages(
                                from.id(), List.of(PooledBodies.received(message)), () -> {})));
        return isConnected(to);
      }

      @Override
      public boolean isConnected(ReplicaId peer) {
        return Objects.requireNonNull(nodes.get(peer)).process().isPresent();
      }
    };
  }

  /** Adds a line to the trace. */
  public void trace(String line) {
    trace.accept(time.now() / 1000.0 + " s: " + line);
  }

  /**
   * Returns an observer that forwards store writes, sent transactions, crashes and ticks to all
   * observers.
   */
  public Observer observer() {
    return all;
  }

  public Schedule schedule() {
    return schedule;
  }

  /** Returns the run's virtual clock and event queue. */
  public Timeline time() {
    return time;
  }

  /** Returns the virtual-time threads of all nodes. */
  public Fibers fibers() {
    return fibers;
  }

  /** Returns the chain with the given index, 0 or 1. */
  public ModelChain chain(int side) {
    return chains.get(side);
  }

  /** Returns the validators of both chains. */
  public Collection<CampaignNode> nodes() {
    return nodes.values();
  }
}
