package dev.mallard.chain.ledger;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.PeerChannel;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The connector for an RSM without contracts, backed by its {@link Ledger}. Blocks are final as
 * soon as they are appended. Every writer of the ledger is trusted, so restrict write access to the
 * bridge nodes and the senders.
 */
public final class LedgerConnector implements ChainConnector {
  private static final int READ_BLOCKS_MAX = 256;

  /**
   * A call of {@link #readOutbox} reads no further blocks once the payloads that it has read total
   * this many bytes.
   */
  private static final int READ_BYTES_MAX = 4 << 20;

  /**
   * While a delivery is waiting, the node appends empty blocks at a short interval, because
   * replicas count blocks to decide when to take over a delivery. After this many empty blocks in a
   * row, which is enough for several takeovers, it returns to the idle interval.
   */
  private static final int FAST_HEARTBEATS_MAX = 64;

  private final RsmId own;
  private final LedgerDesk desk;
  private final Optional<Recipient> recipient;
  private final BridgeAddress key;
  private final Duration heartbeatInterval;
  private final Duration idleHeartbeatInterval;
  private final InstantSource clock;
  private final LedgerBlocks blocks;
  private final PayloadResolver payloads;
  private BlockRef lastHead;
  private long lastHeadMillis;
  private int consecutiveEmptyBlocks;
  private volatile boolean isDeliveryDue;

  /**
   * Creates a connector without contacting the ledger.
   *
   * @param recipient executes incoming messages; if absent, they stay in the blocks for any reader
   *     of the ledger
   * @param key this node's bridge key, which is recorded as the submitter of its deliveries
   * @param heartbeatInterval while a delivery is waiting, how long the ledger may go without a new
   *     block before this node appends an empty one. Replicas count blocks to decide when to take
   *     over a delivery
   * @param idleHeartbeatInterval the same limit while no delivery is waiting; the empty blocks then
   *     only show that the ledger is live
   */
  public LedgerConnector(
      LedgerDesk desk,
      Optional<Recipient> recipient,
      BridgeAddress key,
      Duration heartbeatInterval,
      Duration idleHeartbeatInterval) {
    this.own = desk.rsm();
    this.desk = desk;
    this.recipient = recipient;
    this.key = key;
    this.heartbeatInterval = heartbeatInterval;
    this.idleHeartbeatInterval = idleHeartbeatInterval;
    this.clock = desk.clock();
    this.blocks = desk.blocks();
    this.payloads = new PayloadResolver(desk);
    this.lastHead = LedgerBlock.none(own).ref();
    this.lastHeadMillis = clock.millis();
  }

  /** Returns the ledger client that this connector uses. */
  public LedgerDesk desk() {
    return desk;
  }

  @Override
  public RsmId rsm() {
    return own;
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    LedgerBlock newest = blocks.newest();
    payloads.release(newest);
    if (isHeartbeatDue(newest)) {
      newest = appendHeartbeat(newest);
    }
    return new ChainHeads(newest.head(), newest.head());
  }

  private synchronized boolean isHeartbeatDue(LedgerBlock newest) {
    long now = clock.millis();
    if (!newest.ref().equals(lastHead)) {
      lastHead = newest.ref();
      lastHeadMillis = now;
      consecutiveEmptyBlocks = newest.isEmpty() ? consecutiveEmptyBlocks + 1 : 0;
    }
    boolean isUrgent = isDeliveryDue && consecutiveEmptyBlocks < FAST_HEARTBEATS_MAX;
    return now - lastHeadMillis
        >= (isUrgent ? heartbeatInterval : idleHeartbeatInterval).toMillis();
  }

  /**
   * Appends an empty block after the given one, and returns it. Returns the given block if another
   * writer has appended first, or if the append fails. A failure is not thrown, so that reading
   * continues even if the ledger is full.
   */
  private LedgerBlock appendHeartbeat(LedgerBlock head) {
    isDeliveryDue = false;
    try {
      return blocks.append(next -> next.number() == head.number() + 1).orElse(head);
    } catch (ChainUnavailableException reported) { // The health check reports the failure.
      return head;
    }
  }

  @Override
  public void dropCaches() {
    blocks.dropCache();
  }

  @Override
  public OutboxCursor start(StreamId stream) {
    return new OutboxCursor(LedgerBlock.none(own).ref(), 0, Hash32.ZERO);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    long to = Math.min(finalized.ref().number(), cursor.block().number() + READ_BLOCKS_MAX);
    List<LedgerBlock> next =
        to <= cursor.block().number() ? List.of() : blocks.blocks(cursor.block().number() + 1, to);
    List<BlockEntries> read = new ArrayList<>();
    OutboxCursor at = cursor;
    long bytes = 0;
    for (LedgerBlock block : next) {
      if (block.number() > finalized.ref().number()
          || read.size() == blocksMax
          || bytes >= READ_BYTES_MAX) {
        break;
      }
      BlockRef parent = new BlockRef(block.number() - 1, block.head().parentHash());
      LedgerBlock.SentEntries sent = block.sentTo(stream.destination());
      boolean isNext = parent.number() == at.block().number();
      if (isNext && !parent.equals(at.block())) {
        return new OutboxRead.FinalityBroken(at.block(), parent);
      }
      if (!isNext && sent.before().count() > at.count()) {
        return read.isEmpty()
            ? skipPruned(stream, parent, sent.before())
            : new OutboxRead.Progress(read, at);
      }
      List<Hash32> accs = NextBlock.ACCUMULATOR.chain(stream, at.acc(), sent.entries());
      at = new OutboxCursor(block.ref(), at.count() + sent.entries().size(), accs.getLast());
      // The accumulator computed from the entries must match the one in the block ([OUT-2]).
      if (!at.acc().equals(block.sentAfter(stream.destination()).acc())) {
        throw tampered(block.ref());
      }
      if (!sent.entries().isEmpty()) {
        List<OutboxEntry> entries = payloads.resolve(stream.destination(), sent.entries());
        bytes += entries.stream().mapToLong(entry -> entry.payload().size()).sum();
        read.add(
            new BlockEntries(
                block.head(),
                entries,
                Collections.nCopies(sent.entries().size(), block.ref().hash()),
                accs));
      }
    }
    return new OutboxRead.Progress(read, at);
  }

  /**
   * Moves the cursor past pruned entries. This is valid only if receipts show that the destination
   * has executed them.
   */
  private OutboxRead skipPruned(StreamId stream, BlockRef last, LinkState.Position position)
      throws ChainUnavailableException {
    if (position.count() > desk.link(stream.destination()).confirmed()) {
      throw tampered(last);
    }
    return new OutboxRead.Progress(
        List.of(), new OutboxCursor(last, position.count(), position.acc()), position.bundles());
  }

  private ChainUnavailableException tampered(BlockRef upTo) {
    return new ChainUnavailableException(
        "chain "
            + own
            + ": the messages up to block "
            + upTo.number()
            + " do not match the recorded count and accumulator: the ledger was modified by hand");
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    LedgerBlock block = blocks.block(at.number());
    if (!block.ref().equals(at)) {
      throw new ChainUnavailableException(
          "chain " + own + ": block " + at + " is not in its ledger; found " + block.ref());
    }
    LinkState link = block.requireLink(stream.source());
    return new InboxState(
        at,
        link.accepted().count(),
        link.accepted().bundles(),
        link.believed().epoch(),
        link.accepted().acc());
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    List<InboxEvent> events = new ArrayList<>();
    long from = Math.max(1, fromBlock);
    while (from <= toBlock) {
      List<LedgerBlock> read = blocks.blocks(from, toBlock);
      for (LedgerBlock block : read) {
        block
            .arrival()
            .filter(
                arrival -> block.number() <= toBlock && arrival.source().equals(incoming.source()))
            .ifPresent(arrival -> events.addAll(events(block, arrival)));
      }
      from = read.getLast().number() + 1;
    }
    return events;
  }

  private static List<InboxEvent> events(LedgerBlock block, LedgerBlock.AcceptedDelivery arrival) {
    List<InboxEvent> events = new ArrayList<>();
    long sequence = block.link(arrival.source()).orElseThrow().accepted().bundles();
    events.add(
        new InboxEvent.Delivered(
            block.head(),
            block.ref().hash(),
            arrival.firstIndex(),
            sequence,
            arrival.submitter(),
            arrival.outcomes()));
    for (Receipts.Report report : arrival.reports()) {
      events.add(
          new InboxEvent.ReceiptReceived(
              block.head(), block.ref().hash(), report.firstIndex(), report.outcomes()));
    }
    return events;
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return blocks
        .block(at.number())
        .link(source)
        .map(link -> Instant.ofEpochSecond(link.believed().endSeconds()));
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return desk.link(outgoing.destination()).firstEpoch();
  }

  /**
   * Returns the source's currently trusted validator set, and throws if {@code epoch} is not that
   * set's epoch. Earlier sets are unavailable, because their blocks may have been pruned.
   */
  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    LinkState.Belief trusted = desk.link(source).believed();
    if (!trusted.epoch().equals(epoch)) {
      throw new ChainUnavailableException(
          "chain " + own + " has no validator set of chain " + source + " for epoch " + epoch);
    }
    return blocks.block(trusted.namedAt()).connected().orElseThrow();
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new LedgerSubmitter(desk, recipient, key, () -> isDeliveryDue = true);
  }

  @Override
  public void onHeadHint(Runnable hint) {
    desk.ledger().onAppended(hint);
  }

  @Override
  public Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return desk.payloads().map(store -> store.attach(peers));
  }

  @Override
  public ChainHealth health() {
    return blocks.health();
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return blocks.block(at.number()).requireLink(outgoing.destination()).confirmed();
  }

  /**
   * Returns whether a recipient is configured. Without one, payloads stay in the blocks, visible to
   * all readers of the ledger.
   */
  @Override
  public boolean hasPrivatePayloads() {
    return recipient.isPresent();
  }

  @Override
  public void close() {
    desk.close();
  }
}
