package dev.mallard.node.link;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.ValidatorList;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.CheckpointExchange;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.replica.stream.Checkpoint;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Moves the outgoing stream to a checkpoint when its Outbox history stays unreadable ([CATCH-2]).
 * The checkpoint is the bundle at the quack frontier, so the destination holds every skipped
 * bundle. Confined to the follower's thread, except for {@link #problem} and {@link
 * #stalledMillis}.
 */
public final class CheckpointSync implements OutboxRecovery {
  /**
   * The number of consecutive failed Outbox reads that are tolerated before the node looks for a
   * checkpoint.
   */
  private static final int FAILURES_MAX = 2;

  private static final long PAUSE_MILLIS_MIN = 1_000;
  private static final long ROUND_MILLIS = 5_000;

  private final ChainConnector chain;
  private final SourceStream source;
  private final StreamLoop loop;
  private final CheckpointExchange exchange;
  private final CheckpointTrust trust;
  private @Nullable CheckpointReplay replay;
  private long failures;
  private volatile long failingSinceMillis;
  private long attemptMillis;
  private long readDueMillis = Long.MIN_VALUE;
  private long requestDueMillis = Long.MIN_VALUE;
  private String noCheckpointReason = "";
  private volatile String problem = "";

  /**
   * Creates the checkpoint sync of a replica; {@code chain} and {@code registry} belong to the
   * replica's local chain.
   */
  public CheckpointSync(BridgeReplica replica, ChainConnector chain, ValidatorList registry) {
    this.chain = chain;
    this.source = replica.source();
    this.loop = source.loop();
    this.exchange = replica.checkpoints();
    this.trust = new CheckpointTrust(registry, replica.topology(), exchange);
  }

  /**
   * Returns why the node cannot read the Outbox and so attests no new bundle; empty unless reads
   * have failed repeatedly. Thread-safe.
   */
  public Optional<String> problem() {
    return Optional.of(problem).filter(text -> !text.isEmpty());
  }

  /**
   * Returns how long reads of the Outbox have been failing. Meaningful only while there is a {@link
   * #problem}. Thread-safe.
   */
  public long stalledMillis() {
    return loop.nowMillis() - failingSinceMillis;
  }

  @Override
  public boolean isReadDue() {
    attemptMillis = loop.nowMillis();
    return !isStalled() || attemptMillis >= readDueMillis;
  }

  @Override
  public boolean isStalled() {
    return failures > FAILURES_MAX;
  }

  @Override
  public boolean awaitsCheckpoint() {
    return isStalled() && (replay != null || isBehindDestination());
  }

  @Override
  public void onRead() {
    failures = 0;
    replay = null;
    problem = "";
  }

  @Override
  public Optional<OutboxCursor> onFailure(long count, BlockHead finalized, String reason) {
    failingSinceMillis = failures++ == 0 ? loop.nowMillis() : failingSinceMillis;
    if (!isStalled()) {
      return Optional.empty();
    }
    try {
      Optional<OutboxCursor> adopted = step(count, finalized);
      if (adopted.isPresent()) {
        onRead();
        return adopted;
      }
    } catch (IOException e) {
      replay = null;
      noCheckpointReason =
          "the checkpoint received from a peer is not confirmed by this chain: " + e.getMessage();
    }
    long now = loop.nowMillis();
    if (replay == null && isBehindDestination() && now >= requestDueMillis) {
      requestDueMillis = now + ROUND_MILLIS;
      exchange.request(source.status().quacked());
    }
    // A failing read of pruned logs can be slow. Pausing for at least as long as this attempt took
    // leaves half of the follower's time for its other work.
    readDueMillis = now + Math.max(PAUSE_MILLIS_MIN, now - attemptMillis);
    problem =
        "this node signs no new bundle: it cannot read the Outbox after entry "
            + count
            + " ("
            + reason
            + "), and has no checkpoint: "
            + noCheckpointReason;
    return Optional.empty();
  }

  private boolean isBehindDestination() {
    SourceStatus status = source.status();
    return status.quacked() > status.built();
  }

  private Optional<OutboxCursor> step(long count, BlockHead finalized) throws IOException {
    CheckpointReplay running = replay;
    if (running == null) {
      Optional<Checkpoint> chosen = choose(count, finalized);
      if (chosen.isEmpty()) {
        return Optional.empty();
      }
      running = new CheckpointReplay(chain, chosen.get());
      replay = running;
    }
    Checkpoint checkpoint = running.checkpoint();
    noCheckpointReason =
        "bundle " + checkpoint.header().sequence() + " awaits finality or verification";
    Optional<OutboxCursor> cursor = running.step(finalized);
    cursor.ifPresent(after -> source.onCheckpoint(checkpoint, after));
    return cursor;
  }

  private Optional<Checkpoint> choose(long count, BlockHead finalized) throws IOException {
    noCheckpointReason =
        isBehindDestination()
            ? "no node of the other chain has sent a valid one"
            : "the other chain's nodes have acknowledged no later bundle";
    List<CheckpointExchange.Offer> offers =
        exchange.offers().stream().filter(offer -> offer.header().lastIndex() > count).toList();
    if (offers.isEmpty()) {
      return Optional.empty();
    }
    // Trusting periods are checked against the later of the wall clock and the block's timestamp,
    // because either may lag: the clock may be slow, or the chain idle.
    long seconds = Math.max(loop.wallMillis() / 1000, finalized.timestampSeconds());
    return trust.choose(
        offers, Instant.ofEpochSecond(seconds), reason -> noCheckpointReason = reason);
  }

  /**
   * Checks a checkpoint against the local chain: extending the checkpoint's accumulator with all
   * later entries in the Outbox's logs must yield the Outbox's finalized entry count and
   * accumulator ([CATCH-2]). Blocks on RPC calls.
   */
  static final class CheckpointReplay {
    /**
     * The maximum number of Outbox reads in one call of {@link #step}. The limit keeps the
     * follower's thread available for polling the Inbox, on which deliveries depend.
     */
    private static final int READS_MAX = 64;

    private static final int READ_BLOCKS_MAX = 32;

    private final ChainConnector chain;
    private final Checkpoint checkpoint;
    private @Nullable OutboxCursor start;
    private @Nullable OutboxCursor reached;

    CheckpointReplay(ChainConnector chain, Checkpoint checkpoint) {
      this.chain = chain;
      this.checkpoint = checkpoint;
    }

    Checkpoint checkpoint() {
      return checkpoint;
    }

    /**
     * Verifies the next portion of the Outbox's logs that follow the checkpoint. Returns empty
     * until all logs up to block {@code finalized} are verified, and then the cursor just after the
     * checkpoint.
     *
     * @throws ChainUnavailableException if logs are missing or contradict the checkpoint
     */
    Optional<OutboxCursor> step(BlockHead finalized) throws ChainUnavailableException {
      BundleHeader header = checkpoint.header();
      if (header.blockNumber() > finalized.ref().number()) {
        return Optional.empty();
      }
      OutboxCursor at = reached;
      if (at == null) {
        BlockRef block = new BlockRef(header.blockNumber(), header.blockHash());
        at = chain.resume(header.stream(), block, header.lastIndex(), header.accAfter(), finalized);
        start = at;
      }
      for (int reads = 0; reads < READS_MAX && !at.block().equals(finalized.ref()); reads++) {
        at =
            switch (chain.readOutbox(header.stream(), at, finalized, READ_BLOCKS_MAX)) {
              case OutboxRead.Progress progress -> progress.next();
              case OutboxRead.Suspect suspect ->
                  throw new ChainUnavailableException(suspect.reason());
              case OutboxRead.FinalityBroken broken ->
                  throw new ChainUnavailableException(
                      "finalized block "
                          + broken.expected()
                          + " was replaced by "
                          + broken.found());
            };
      }
      reached = at;
      return at.block().equals(finalized.ref()) ? Optional.ofNullable(start) : Optional.empty();
    }
  }
}
