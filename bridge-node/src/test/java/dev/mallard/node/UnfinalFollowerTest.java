package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.node.follow.UnfinalFollower;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the reading of unfinalized blocks. In these tests, the first message in block n has the
 * stream index n.
 */
class UnfinalFollowerTest {
  private static final long FINAL = 100;

  private final FakeChain chain = new FakeChain(Blocks.STREAM.source());
  @AutoClose private BridgeStore store;
  private UnfinalFollower follower;

  @BeforeEach
  void open(@TempDir Path folder) throws Exception {
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(
                chain.rsm(), BridgeAddress.ZERO, List.of(Blocks.STREAM, Blocks.STREAM.reverse())),
            StoreLimits.defaults());
    follower = new UnfinalFollower(chain, store.messages());
  }

  /** Returns a block of the given fork. Blocks of different forks have different hashes. */
  private static BlockRef block(long number, int fork) {
    return new BlockRef(number, Blocks.hash(1_000L * fork + number));
  }

  private static UnfinalEntries sent(long block, int fork, int messages) {
    return new UnfinalEntries(
        Blocks.STREAM,
        block(block, fork),
        block,
        IntStream.range(0, messages).mapToObj(i -> Blocks.entry(block + i, 8, 50_000)).toList(),
        IntStream.range(0, messages).mapToObj(i -> Blocks.hash(i)).toList());
  }

  private void poll(long latest, int fork, int parentFork) {
    BlockHead head =
        new BlockHead(block(latest, fork), block(latest - 1, parentFork).hash(), latest);
    BlockHead finalized = new BlockHead(block(FINAL, 0), block(FINAL - 1, 0).hash(), FINAL);
    follower.read(new ChainHeads(head, finalized));
  }

  private List<Long> shown() {
    return LongStream.rangeClosed(FINAL - 10, FINAL + 100).filter(this::isShown).boxed().toList();
  }

  private boolean isShown(long message) {
    try {
      return store.messages().find(Blocks.STREAM, message).isPresent();
    } catch (StoreException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void eachNewBlockIsReadOnceAndAReorgRemovesOrphanedMessages() {
    chain.unfinal = List.of(sent(101, 0, 1), sent(102, 0, 1));
    poll(102, 0, 0);
    chain.unfinal = List.of(sent(103, 0, 1));
    poll(103, 0, 0);
    poll(103, 0, 0);
    assertEquals(List.of(93L, 103L), chain.unfinalFrom, "only the new block");
    assertEquals(List.of(101L, 102L, 103L), shown());

    chain.unfinal = List.of(sent(101, 0, 1), sent(104, 1, 1));
    poll(104, 1, 1);
    assertEquals(101, chain.unfinalFrom.getLast(), "all unfinalized blocks are read again");
    assertEquals(List.of(101L, 104L), shown());
  }

  @Test
  void finalizedBlocksAreNotReadAgainAfterASkippedBlock() {
    chain.unfinal = List.of(sent(100, 0, 1), sent(101, 0, 1));
    poll(101, 0, 0);
    chain.unfinal = List.of(sent(102, 1, 1));
    poll(103, 1, 1);
    assertEquals(List.of(93L, 101L), chain.unfinalFrom);
    assertEquals(List.of(100L, 102L), shown());
  }

  @Test
  void allUnfinalizedBlocksAreRereadAfterAnOutage() {
    chain.unfinal = List.of(sent(101, 0, 1));
    poll(101, 0, 0);
    chain.isUnreachable = true;
    poll(102, 0, 0);
    chain.isUnreachable = false;
    assertEquals(List.of(101L), shown());
    chain.unfinal = List.of(sent(101, 0, 1), sent(102, 0, 1));
    poll(103, 0, 0);
    assertEquals(93, chain.unfinalFrom.getLast());
    assertEquals(List.of(101L, 102L), shown());
  }

  @Test
  void nothingIsRequestedOnAChainWithInstantFinality() {
    BlockHead only = new BlockHead(block(FINAL, 0), block(FINAL - 1, 0).hash(), 1);
    follower.read(new ChainHeads(only, only));
    assertTrue(chain.unfinalFrom.isEmpty());
  }

  @Test
  @Tag("G-4")
  void onlyTheNewestMessagesAreKept() {
    chain.unfinal = List.of(sent(101, 0, 1), sent(110, 0, 1_000), sent(1_200, 0, 24));
    poll(102, 0, 0);
    assertFalse(isShown(101));
    assertTrue(isShown(110));
    assertTrue(isShown(1_223));
  }
}
