package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One replica's connector to a virtual chain. It imitates the EVM connector's checks for stale
 * heads and missing logs, and injects the endpoint's {@link RpcFaults}. Responses that no fault
 * alters are shared between replicas.
 */
public final class VirtualRpc implements ChainConnector {
  private final VirtualChain chain;
  private final int replica;
  private final RpcFaults faults;
  private final boolean isTrusting;
  private long finalizedSeen;
  private long failures;
  private long suspectReads;
  private String lastError = "";
  private @Nullable Runnable hint;
  private final VirtualAccount account;

  VirtualRpc(VirtualChain chain, int replica, RpcFaults faults, boolean isTrusting) {
    this.chain = chain;
    this.replica = replica;
    this.faults = faults;
    this.isTrusting = isTrusting;
    this.account = new VirtualAccount(chain, this, replica);
  }

  @Override
  public RsmId rsm() {
    return chain.id();
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    requireAvailable();
    ChainHeads heads = visibleHeads();
    long finalized = heads.finalized().ref().number();
    if (finalized < finalizedSeen) {
      throw unavailable("its finalized head is behind what was seen");
    }
    finalizedSeen = finalized;
    return heads;
  }

  /**
   * Confirms that the chain still contains the blocks reported as final, unless the endpoint is on
   * a wrong fork. As with the EVM connector, a stream that halted because of such a fork can resume
   * without an operator once the endpoint has left the fork.
   */
  @Override
  public Continuity continuity() {
    return faults.has(RpcFault.BREAKS_FINALITY)
        ? new Continuity.Untracked()
        : new Continuity.Confirmed();
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    requireAvailable();
    return new OutboxCursor(chain.block(0).head().ref(), 0, Hash32.ZERO);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    VirtualContracts contracts = chain.contracts(stream.destination());
    requireStream(stream, contracts.outgoing());
    requireAvailable();
    BlockRef head = finalized.ref();
    if (head.number() < cursor.block().number()) {
      return suspect("the finalized head " + head + " is behind the cursor " + cursor.block());
    }
    if (head.number() > visibleHeads().finalized().ref().number()) {
      throw unavailable("it does not know block " + head + " as final");
    }
    if (faults.has(RpcFault.BREAKS_FINALITY) || !chain.isOnChain(cursor.block())) {
      BlockRef other = new BlockRef(head.number(), Block.hash(head.number()));
      return new OutboxRead.FinalityBroken(cursor.block(), other);
    }
    return read(contracts, cursor, head, blocksMax);
  }

  private OutboxRead read(
      VirtualContracts contracts, OutboxCursor cursor, BlockRef head, int blocksMax) {
    VirtualOutbox outbox = contracts.outbox();
    long target = contracts.mark(chain.block(head.number())).sent();
    if (cursor.count() > target || !cursor.acc().equals(outbox.accAt(cursor.count()))) {
      return suspect("the Outbox does not have what was read up to " + cursor);
    }
    List<BlockEntries> blocks = outbox.after(cursor, target, Math.max(1, blocksMax));
    OutboxCursor next = nextCursor(outbox, blocks, head, target);
    return faults.has(RpcFault.DROPS_LOGS)
        ? checkComplete(cursor, dropLogs(blocks), next)
        : new OutboxRead.Progress(blocks, next);
  }

  /**
   * Returns the cursor that follows a read of the given blocks. It points at the finalized block
   * {@code head} if the read reached entry number {@code target}, and otherwise at the last block
   * read.
   */
  private static OutboxCursor nextCursor(
      VirtualOutbox outbox, List<BlockEntries> blocks, BlockRef head, long target) {
    BlockRef ref = head;
    long count = target;
    if (!blocks.isEmpty() && blocks.getLast().entries().getLast().index() < target) {
      ref = blocks.getLast().block().ref();
      count = blocks.getLast().entries().getLast().index();
    }
    return new OutboxCursor(ref, count, outbox.accAt(count));
  }

  /**
   * Returns {@code Suspect} if entries are missing between the two cursors, and {@code Progress}
   * otherwise. A real connector detects missing entries from their indices and the accumulator
   * ([OUT-2]). The check is skipped if {@link #isTrusting} is set, which only mutants do.
   */
  private OutboxRead checkComplete(
      OutboxCursor cursor, List<BlockEntries> read, OutboxCursor claimed) {
    long entries = read.stream().mapToLong(block -> block.entries().size()).sum();
    return isTrusting || entries == claimed.count() - cursor.count()
        ? new OutboxRead.Progress(read, claimed)
        : suspect(entries + " entries lead to " + claimed.count());
  }

  /** Returns the blocks with some of their logs dropped at random. */
  private List<BlockEntries> dropLogs(List<BlockEntries> blocks) {
    List<BlockEntries> remaining = new ArrayList<>();
    for (BlockEntries block : blocks) {
      List<OutboxEntry> entries = new ArrayList<>();
      List<Hash32> transactions = new ArrayList<>();
      for (int i = 0; i < block.entries().size(); i++) {
        if (!faults.hits(RpcFault.DROPS_LOGS)) {
          entries.add(block.entries().get(i));
          transactions.add(block.transactions().get(i));
        }
      }
      if (!entries.isEmpty()) {
        remaining.add(new BlockEntries(block.block(), entries, transactions));
      }
    }
    return remaining;
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    VirtualContracts contracts = chain.contracts(stream.source());
    requireStream(stream, contracts.incoming());
    requireAvailable();
    if (at.number() > visibleHeads().latest().ref().number() || !chain.isOnChain(at)) {
      throw unavailable("it does not know block " + at);
    }
    return contracts.mark(chain.block(at.number())).inbox();
  }

  /**
   * Returns the Inbox's delivery events in the block range, each with its submitter's account. Only
   * the most recent deliveries are kept. Other kinds of event are not modelled.
   */
  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    requireAvailable();
    return chain.contracts(incoming.source()).arrivals().stream()
        .filter(arrival -> {
          long number = arrival.block().ref().number();
          return number >= fromBlock && number <= toBlock && chain.isOnChain(arrival.block().ref());
        })
        .map(VirtualRpc::event)
        .toList();
  }

  private static InboxEvent event(VirtualContracts.Arrival arrival) {
    return new InboxEvent.Delivered(
        arrival.block(),
        arrival.transaction(),
        arrival.firstIndex(),
        arrival.sequence(),
        account(arrival.submitter()),
        arrival.outcomes());
  }

  /** Returns the address from which a replica of this chain pays for transactions. */
  public static BridgeAddress account(int replica) {
    byte[] address = new byte[BridgeAddress.ADDRESS_BYTES];
    ByteBuffer.wrap(address).putInt(replica);
    return BridgeAddress.of(address);
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    requireAvailable();
    return chain
        .contracts(source)
        .remote(epoch)
        .orElseThrow(() ->
            unavailable("the Inbox has no validator set of " + source + " for epoch " + epoch));
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    VirtualContracts contracts = chain.contracts(source);
    return contracts.trustedUntil(inbox(contracts.incoming(), at).epoch());
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    VirtualContracts contracts = chain.contracts(incoming.source());
    requireStream(incoming, contracts.incoming());
    return new VirtualSubmitter(contracts, this, account);
  }

  @Override
  public void onHeadHint(Runnable listener) {
    if (hint == null) {
      chain.addHeadSubscriber(this);
    }
    hint = listener;
  }

  @Override
  public ChainHealth health() {
    return new ChainHealth(
        List.of(
            new ChainHealth.Endpoint("sim:" + rsm() + "/" + replica, true, failures, lastError)),
        suspectReads);
  }

  @Override
  public void close() {
    chain.removeHeadSubscriber(this);
    hint = null;
  }

  void hint() {
    if (hint != null && !faults.has(RpcFault.DOWN)) {
      hint.run();
    }
  }

  /** Throws if an injected fault makes the current call fail. */
  void requireAvailable() throws ChainUnavailableException {
    if (faults.has(RpcFault.DOWN)) {
      throw unavailable("it is down");
    }
    if (faults.hits(RpcFault.ERRORS)) {
      throw unavailable("it answered with an error");
    }
  }

  RpcFaults faults() {
    return faults;
  }

  /**
   * Returns the chain heads as this endpoint sees them, which lag behind the chain during a {@link
   * RpcFault#STALE} fault.
   */
  ChainHeads visibleHeads() {
    int stale = faults.strength(RpcFault.STALE);
    if (stale == 0) {
      return chain.heads();
    }
    long latest = Math.max(0, chain.latest().number() - stale);
    long finalized = Math.max(0, latest - chain.finalityBlocks());
    return new ChainHeads(chain.block(latest).head(), chain.block(finalized).head());
  }

  /** Returns whether a transaction is in a block that this endpoint has seen. */
  boolean isMined(Transaction transaction) {
    BlockRef block = transaction.block();
    return block != null && block.number() <= visibleHeads().latest().ref().number();
  }

  ChainUnavailableException unavailable(String reason) {
    failures++;
    lastError = reason;
    return new ChainUnavailableException(
        "chain " + rsm() + " of replica " + replica + ": " + reason);
  }

  private OutboxRead suspect(String reason) {
    suspectReads++;
    return new OutboxRead.Suspect(reason);
  }

  private static void requireStream(StreamId given, StreamId expected) {
    if (!given.equals(expected)) {
      throw new IllegalArgumentException("stream " + given + " where " + expected + " is meant");
    }
  }
}
