package dev.mallard.node.link;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.replica.UnusedSubmitter;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A fake chain whose Inbox accepts bundles before it executes them. */
final class TwoStageChain implements ChainConnector {
  long block = 100;
  int finalityLag;
  int accepted;
  int settled;
  int eventQueries;
  Epoch epoch = Epoch.FIRST;
  Optional<Instant> trustedUntil = Optional.empty();
  List<Warning> warnings = List.of();
  Optional<Hash32> forgedAcc = Optional.empty();

  /** The events that are returned for any range of blocks. */
  List<InboxEvent> events = List.of();

  /** The events that are returned only for their own blocks. */
  final List<InboxEvent> mined = new ArrayList<>();

  private final Validators sources;
  private final List<BuiltBundle> bundles;

  TwoStageChain(Validators sources, List<BuiltBundle> bundles) {
    this.sources = sources;
    this.bundles = bundles;
  }

  @Override
  public RsmId rsm() {
    return Blocks.STREAM.destination();
  }

  @Override
  public ChainHeads heads() {
    return new ChainHeads(head(block), head(block - finalityLag));
  }

  private static BlockHead head(long number) {
    return new BlockHead(
        new BlockRef(number, Blocks.hash(number)), Blocks.hash(number - 1), number);
  }

  @Override
  public OutboxCursor start(StreamId stream) {
    return new OutboxCursor(new BlockRef(1, Blocks.hash(1)), 0, Hash32.ZERO);
  }

  @Override
  public OutboxRead readOutbox(StreamId stream, OutboxCursor cursor, BlockHead to, int blocksMax) {
    return new OutboxRead.Progress(List.of(), new OutboxCursor(to.ref(), 0, Hash32.ZERO));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) {
    return new InboxState(at, accepted, accepted, epoch, forgedAcc.orElse(accAfter(accepted)));
  }

  @Override
  public InboxState settled(StreamId incoming, InboxState state) {
    return settled == accepted
        ? state
        : new InboxState(state.at(), settled, settled, Epoch.FIRST, accAfter(settled));
  }

  private Hash32 accAfter(int sequence) {
    return sequence == 0 ? Hash32.ZERO : bundles.get(sequence - 1).header().accAfter();
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock) {
    eventQueries++;
    List<InboxEvent> found = new ArrayList<>(events);
    for (InboxEvent event : mined) {
      long number = event.block().ref().number();
      if (fromBlock <= number && number <= toBlock) {
        found.add(event);
      }
    }
    return found;
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch wanted) {
    return sources.inEpoch(wanted);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at) {
    return trustedUntil;
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new UnusedSubmitter();
  }

  @Override
  public Optional<Funds> funds(BridgeAddress account, int chains) {
    return Optional.of(new Funds(account, chains, BigInteger.ZERO, BigInteger.ONE));
  }

  @Override
  public String payee(BridgeAddress account) {
    return "PAYEE";
  }

  @Override
  public List<Warning> warnings() {
    return warnings;
  }

  @Override
  public void onHeadHint(Runnable hint) {}

  @Override
  public ChainHealth health() {
    return new ChainHealth(List.of(), 0);
  }

  @Override
  public void close() {}
}
