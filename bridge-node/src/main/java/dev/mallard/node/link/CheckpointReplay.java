package dev.mallard.node.link;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.replica.stream.Checkpoint;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a checkpoint against the local chain: extending the checkpoint's accumulator with all
 * later entries in the Outbox's logs must yield the Outbox's finalized entry count and accumulator
 * ([CATCH-2]). Blocks on RPC calls.
 */
final class CheckpointReplay {
  /**
   * The maximum number of Outbox reads in one call of {@link #step}. The limit keeps the follower's
   * thread available for polling the Inbox, on which deliveries depend.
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
   * Verifies the next portion of the Outbox's logs that follow the checkpoint. Returns empty until
   * all logs up to block {@code finalized} are verified, and then the cursor just after the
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
                    "finalized block " + broken.expected() + " was replaced by " + broken.found());
          };
    }
    reached = at;
    return at.block().equals(finalized.ref()) ? Optional.ofNullable(start) : Optional.empty();
  }
}
