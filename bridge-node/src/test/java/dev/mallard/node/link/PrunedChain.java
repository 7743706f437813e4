package dev.mallard.node.link;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.ValidatorList;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.replica.UnusedSubmitter;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An in-memory chain and validator registry whose RPC has pruned old logs or state. */
public final class PrunedChain implements ChainConnector, ValidatorList {
  final List<BlockEntries> blocks = new ArrayList<>();
  final Set<Epoch> expired = new HashSet<>();
  public final List<StakeTable> tables = new ArrayList<>();
  public final List<Long> eventsFrom = new ArrayList<>();
  public long finalized = 1_000;
  public long latest = 1_000;
  public long firstLogBlock;
  public long firstStateBlock;

  /** The Inbox's epoch in unfinalized blocks. */
  public Epoch latestEpoch = Epoch.FIRST;

  InboxRecovery recovery = InboxRecovery.NONE;

  /**
   * If present, the Inbox state that {@link #confirmInbox} returns, in place of the state that it
   * was asked to confirm.
   */
  Optional<InboxState> corrected = Optional.empty();

  private static BlockHead head(long number) {
    return new BlockHead(new BlockRef(number, Blocks.hash(number)), Blocks.hash(number - 1), 0);
  }

  private static void require(boolean isTrue, String message) throws ChainUnavailableException {
    if (!isTrue) {
      throw new ChainUnavailableException(message);
    }
  }

  private void requireState(long block) throws ChainUnavailableException {
    require(block >= firstStateBlock, "missing trie node");
  }

  @Override
  public RsmId rsm() {
    return Blocks.STREAM.source();
  }

  @Override
  public ChainHeads heads() {
    return new ChainHeads(head(latest), head(finalized));
  }

  @Override
  public OutboxCursor start(StreamId stream) {
    return new OutboxCursor(head(1).ref(), 0, Hash32.ZERO);
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead to) {
    return new OutboxCursor(head(block.number() - 1).ref(), count, acc);
  }

  @Override
  public OutboxRead readOutbox(StreamId stream, OutboxCursor cursor, BlockHead to, int blocksMax)
      throws ChainUnavailableException {
    List<BlockEntries> read = new ArrayList<>();
    Hash32 acc = Hash32.ZERO;
    long count = 0;
    for (BlockEntries block : blocks) {
      long number = block.block().ref().number();
      if (number > to.ref().number()) {
        break;
      }
      for (OutboxEntry entry : block.entries()) {
        acc = new KeccakAccumulator().extend(stream, acc, entry);
        if (++count == cursor.count() && !acc.equals(cursor.acc())) {
          return new OutboxRead.Suspect("another accumulator");
        }
      }
      if (count > cursor.count()) {
        require(number >= firstLogBlock, "pruned history");
        read.add(
            Blocks.block(
                number,
                block.entries().stream().filter(entry -> entry.index() > cursor.count()).toList()));
      }
    }
    return new OutboxRead.Progress(read, new OutboxCursor(to.ref(), count, acc));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    requireState(at.number());
    return new InboxState(
        at,
        at.number(),
        at.number(),
        at.number() > finalized ? latestEpoch : Epoch.FIRST,
        Hash32.ZERO);
  }

  @Override
  public InboxState confirmInbox(StreamId incoming, InboxState claimed) {
    return corrected.orElse(claimed);
  }

  @Override
  public InboxRecovery recovery(StreamId incoming, BlockRef at) {
    return recovery;
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long from, long to)
      throws ChainUnavailableException {
    require(from >= firstLogBlock, "pruned history");
    if (from < to) {
      eventsFrom.add(from);
    }
    return List.of();
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) {
    return Validators.ofDestination(Blocks.STREAM, 25, 25, 25, 25).inEpoch(epoch);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at) {
    return Optional.of(Instant.ofEpochSecond(77));
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    requireState(finalized);
    return new BundleLimits(7, 9_000, 3_000_000);
  }

  @Override
  public Registry read() throws ChainUnavailableException {
    requireState(finalized);
    StakeTable table = tables.getLast();
    return new Registry(
        table,
        table.validators().stream()
            .map(v -> new RegistryEntry(v, "127.0.0.1:900" + v.index()))
            .toList());
  }

  @Override
  public StakeTable table(Epoch epoch) throws ChainUnavailableException {
    requireState(finalized);
    return tables.get((int) epoch.number() - 1);
  }

  @Override
  public Optional<Instant> trustedUntil(Epoch epoch) {
    return Optional.of(expired.contains(epoch) ? Instant.EPOCH : Instant.MAX);
  }

  @Override
  public boolean isAllReported(StreamId outgoing) {
    return false;
  }

  @Override
  public boolean isBonded(BridgeAddress key) {
    return true;
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new UnusedSubmitter();
  }

  @Override
  public void onHeadHint(Runnable listener) {}

  @Override
  public ChainHealth health() {
    return new ChainHealth(List.of(), 0);
  }

  @Override
  public void close() {}
}
