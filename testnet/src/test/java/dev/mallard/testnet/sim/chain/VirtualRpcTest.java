package dev.mallard.testnet.sim.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VirtualRpcTest {
  private static final int BLOCKS = 6;
  private static final int ENTRIES_PER_BLOCK = 3;
  private final TwoChains world =
      new TwoChains(ChainProfile.faultFree(TwoChains.BLOCK_MILLIS, 2), 1);
  private final VirtualRpc rpc = world.left.chain().rpc(0);
  private final RpcFaults faults = world.left.chain().faults(0);

  private void sendInBlocks() {
    for (int block = 0; block < BLOCKS; block++) {
      for (int i = 0; i < ENTRIES_PER_BLOCK; i++) {
        world.left.send(TransferApplication.good(1, 32));
      }
      world.advanceBlocks(1);
    }
    world.advanceBlocks(4);
  }

  private OutboxRead read(OutboxCursor cursor, int blocksMax) throws ChainUnavailableException {
    return rpc.readOutbox(world.left.outgoing(), cursor, rpc.heads().finalized(), blocksMax);
  }

  private OutboxCursor start() throws ChainUnavailableException {
    return rpc.start(world.left.outgoing());
  }

  @Test
  void theOutboxIsReadInSteps() throws ChainUnavailableException {
    sendInBlocks();
    OutboxCursor cursor = start();
    List<BlockEntries> all = new ArrayList<>();
    for (int step = 0; step < 3; step++) {
      OutboxRead.Progress progress = assertInstanceOf(OutboxRead.Progress.class, read(cursor, 2));
      assertEquals(2, progress.blocks().size());
      all.addAll(progress.blocks());
      cursor = progress.next();
    }
    assertEquals(world.left.outbox().finalized(), all);
    assertEquals(BLOCKS * ENTRIES_PER_BLOCK, cursor.count());
    assertEquals(world.left.outbox().accAt(cursor.count()), cursor.acc());
    assertEquals(world.left.chain().heads().finalized().ref(), cursor.block());
    assertEquals(new OutboxRead.Progress(List.of(), cursor), read(cursor, 2));
  }

  @Test
  void onlyFinalBlocksAreRead() throws ChainUnavailableException {
    world.left.send(TransferApplication.good(1, 32));
    world.advanceBlocks(2);
    OutboxRead.Progress early = assertInstanceOf(OutboxRead.Progress.class, read(start(), 9));
    assertEquals(List.of(), early.blocks());
    world.advanceBlocks(1);
    OutboxRead.Progress late = assertInstanceOf(OutboxRead.Progress.class, read(start(), 9));
    assertEquals(1, late.blocks().size());
  }

  @Test
  void aMissingLogMakesAReadingSuspect() throws ChainUnavailableException {
    sendInBlocks();
    faults.inject(RpcFault.DROPS_LOGS, 100, Long.MAX_VALUE);
    int suspect = 0;
    for (int i = 0; i < 100; i++) {
      switch (read(start(), 32)) {
        case OutboxRead.Progress progress ->
            assertEquals(world.left.outbox().finalized(), progress.blocks());
        case OutboxRead.Suspect reading -> suspect++;
        case OutboxRead.FinalityBroken broken -> throw new AssertionError(broken);
      }
    }
    assertTrue(suspect > 50 && suspect < 100, suspect + " suspect readings of 100");
    assertEquals(suspect, rpc.health().suspectReads());
  }

  @Test
  void allLogsMissingIsSuspectToo() throws ChainUnavailableException {
    sendInBlocks();
    faults.inject(RpcFault.DROPS_LOGS, 1000, Long.MAX_VALUE);
    assertInstanceOf(OutboxRead.Suspect.class, read(start(), 32));
  }

  @Test
  void aCursorThatTheChainDoesNotHaveIsSuspect() throws ChainUnavailableException {
    sendInBlocks();
    OutboxCursor wrong = new OutboxCursor(start().block(), 1, Hash32.ZERO);
    assertInstanceOf(OutboxRead.Suspect.class, read(wrong, 32));
  }

  @Test
  void aStaleRpcIsUnavailableUntilItReachesTheLastSeenHead() throws ChainUnavailableException {
    world.advanceBlocks(10);
    BlockHead seen = rpc.heads().finalized();
    faults.inject(RpcFault.STALE, 3, 10 * TwoChains.BLOCK_MILLIS);
    assertThrows(ChainUnavailableException.class, rpc::heads);
    world.advanceBlocks(3);
    assertEquals(seen, rpc.heads().finalized());
    BlockRef newest = world.left.chain().heads().latest().ref();
    assertThrows(ChainUnavailableException.class, () -> rpc.inbox(world.left.incoming(), newest));
    world.advanceBlocks(8);
    assertSame(world.left.chain().heads(), rpc.heads());
  }

  @Test
  void anRpcFailsWhileDownAndThenRecovers() throws ChainUnavailableException {
    List<Long> hints = new ArrayList<>();
    rpc.onHeadHint(() -> hints.add(world.time.now()));
    faults.inject(RpcFault.DOWN, 0, 2 * TwoChains.BLOCK_MILLIS + 1);
    assertThrows(ChainUnavailableException.class, rpc::heads);
    assertThrows(ChainUnavailableException.class, () -> read(start(), 1));
    world.advanceBlocks(3);
    assertEquals(List.of(3 * TwoChains.BLOCK_MILLIS), hints);
    assertEquals(3, rpc.heads().latest().ref().number());
    rpc.close();
    world.advanceBlocks(1);
    assertEquals(1, hints.size());
  }

  @Test
  void errorsOccurAtTheConfiguredRate() {
    faults.inject(RpcFault.ERRORS, 300, Long.MAX_VALUE);
    int errors = 0;
    for (int i = 0; i < 1000; i++) {
      try {
        rpc.heads();
      } catch (ChainUnavailableException e) {
        errors++;
      }
    }
    assertTrue(errors > 230 && errors < 370, errors + " errors of 1000");
    faults.heal();
    assertTrue(faults.isHealthy());
  }

  @Test
  void finalityBreaksOnlyWhileTheFaultIsActive() throws ChainUnavailableException {
    sendInBlocks();
    OutboxCursor cursor = start();
    faults.inject(RpcFault.BREAKS_FINALITY, 0, 1);
    assertInstanceOf(OutboxRead.FinalityBroken.class, read(cursor, 32));
    world.advanceBlocks(1);
    assertInstanceOf(OutboxRead.Progress.class, read(cursor, 32));
  }

  @Test
  void aReorgedBlockCannotBeQueried() throws ChainUnavailableException {
    world.advanceBlocks(5);
    BlockRef replaced = rpc.heads().latest().ref();
    assertEquals(replaced, rpc.inbox(world.left.incoming(), replaced).at());
    world.left.chain().reorg(1);
    assertThrows(ChainUnavailableException.class, () -> rpc.inbox(world.left.incoming(), replaced));
  }

  @Test
  void theRemoteValidatorSetIsServedForKnownEpochs() throws ChainUnavailableException {
    assertEquals(TwoChains.table(2), rpc.remoteStakeTable(new RsmId(2), Epoch.FIRST));
    assertThrows(
        ChainUnavailableException.class, () -> rpc.remoteStakeTable(new RsmId(2), new Epoch(2)));
  }
}
