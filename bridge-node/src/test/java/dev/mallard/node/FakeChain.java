package dev.mallard.node;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A fake chain of empty blocks, with failures that a test can inject. */
public final class FakeChain implements ChainConnector {
  private final RsmId rsm;
  public volatile long finalized = 100;
  public final Queue<InboxEvent> events = new ConcurrentLinkedQueue<>();
  public final Queue<Long> eventsFrom = new ConcurrentLinkedQueue<>();
  public volatile Optional<Funds> funds = Optional.empty();
  volatile Continuity continuity = new Continuity.Untracked();
  public volatile boolean isUnreachable;
  public volatile boolean isOutboxUnreachable;
  public volatile boolean isInboxUnreachable;
  public volatile boolean areEventsMalformed;
  public volatile Runnable headListener = () -> {};
  public volatile @Nullable Error injectedError;
  public volatile OutboxRead.@Nullable FinalityBroken finalityViolation;
  public volatile boolean hasEmptyBlocks = true;
  public volatile OptionalLong sent = OptionalLong.empty();

  public volatile List<EndpointStatus> endpoints = List.of();
  public volatile int endpointQuorum = 1;

  /** Runs within each read of the Outbox. */
  public volatile Runnable onOutboxRead = () -> {};

  /** Whether reads of the Outbox find nothing new, until the caches are dropped. */
  public volatile boolean isStale;

  volatile LieReport.Stage reportStage = LieReport.Stage.OPEN;

  /**
   * The block from which the fake Inbox reports one delivered bundle. By default, it never does.
   */
  public volatile long deliveredIn = Long.MAX_VALUE;

  /** The entries returned for unfinalized blocks, whatever range is requested. */
  volatile List<UnfinalEntries> unfinal = List.of();

  /** The first block of each request for unfinalized entries. */
  final List<Long> unfinalFrom = new CopyOnWriteArrayList<>();

  /**
   * The signed statements submitted as evidence, with one list for each attempt to report
   * misbehaviour.
   */
  final Queue<List<SignedStatement>> reports = new ConcurrentLinkedQueue<>();

  public FakeChain(RsmId rsm) {
    this.rsm = rsm;
  }

  public synchronized void advance(int blocks) {
    finalized += blocks;
  }

  private void throwIfFailing(boolean isContractUnreachable) throws ChainUnavailableException {
    @Nullable Error injected = injectedError;
    if (injected != null) {
      throw injected;
    }
    if (isUnreachable || isContractUnreachable) {
      throw new ChainUnavailableException("away, as the test wants it");
    }
  }

  private static BlockHead head(long number) {
    return new BlockHead(
        new BlockRef(number, Blocks.hash(number)), Blocks.hash(number - 1), number);
  }

  @Override
  public Continuity continuity() {
    return continuity;
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return endpoints;
  }

  @Override
  public int endpointQuorum() {
    return endpointQuorum;
  }

  @Override
  public void dropCaches() {
    isStale = false;
  }

  @Override
  public boolean hasEmptyBlocks() {
    return hasEmptyBlocks;
  }

  @Override
  public OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return sent;
  }

  @Override
  public RsmId rsm() {
    return rsm;
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    throwIfFailing(false);
    long now = finalized;
    return new ChainHeads(head(now + 2), head(now));
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    throwIfFailing(isOutboxUnreachable);
    return new OutboxCursor(head(1).ref(), 0, Hash32.ZERO);
  }

  @Override
  public OutboxRead readOutbox(StreamId stream, OutboxCursor cursor, BlockHead to, int blocksMax)
      throws ChainUnavailableException {
    throwIfFailing(isOutboxUnreachable);
    onOutboxRead.run();
    if (isStale) {
      return new OutboxRead.Progress(List.of(), cursor);
    }
    OutboxRead.@Nullable FinalityBroken injected = finalityViolation;
    if (injected != null) {
      return injected;
    }
    long end = Math.min(to.ref().number(), cursor.block().number() + blocksMax);
    return new OutboxRead.Progress(
        List.of(), new OutboxCursor(head(end).ref(), cursor.count(), cursor.acc()));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    throwIfFailing(isInboxUnreachable);
    int count = at.number() >= deliveredIn ? 1 : 0;
    return new InboxState(at, count, count, Epoch.FIRST, Hash32.ZERO);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    throwIfFailing(isInboxUnreachable);
    if (areEventsMalformed) {
      throw new IllegalArgumentException("malformed, as the test wants it");
    }
    eventsFrom.add(fromBlock);
    return events.stream()
        .filter(
            it -> fromBlock <= it.block().ref().number() && it.block().ref().number() <= toBlock)
        .toList();
  }

  @Override
  public List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    throwIfFailing(false);
    unfinalFrom.add(fromBlock);
    return unfinal;
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    throwIfFailing(isInboxUnreachable);
    return Tables.bft(source.value(), 1, 1, 1, 1);
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return before -> {
      reports.add(signed);
      throwIfFailing(false);
      return reportStage;
    };
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    throw new UnsupportedOperationException("not part of this fake");
  }

  @Override
  public void onHeadHint(Runnable listener) {
    headListener = listener;
  }

  @Override
  public ChainHealth health() {
    return new ChainHealth(List.of(), 0);
  }

  @Override
  public void close() {}

  @Override
  public Optional<Funds> funds(BridgeAddress payer, int chains) {
    return funds;
  }
}
