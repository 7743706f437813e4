package dev.mallard.testnet.sim.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.stake.Epoch;
import dev.mallard.testnet.sim.plan.Altered;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class VirtualChainTest {
  private static final ChainProfile FAULT_FREE = ChainProfile.faultFree(TwoChains.BLOCK_MILLIS, 2);
  private final TwoChains world = new TwoChains(FAULT_FREE, 1);

  private void sendGood(int count) {
    for (int i = 0; i < count; i++) {
      world.left.send(TransferApplication.good(10 + i, 40));
    }
    world.advanceBlocks(4);
  }

  private static Submission submit(VirtualContracts chain, Delivery delivery)
      throws ChainUnavailableException {
    return chain.chain().rpc(0).submitter(chain.incoming()).submit(delivery);
  }

  @Test
  void entriesAreExecutedInOrderAndOnce() throws ChainUnavailableException {
    sendGood(6);
    submit(world.right, world.delivery(world.left, 1, 2, TwoChains.QUORUM));
    world.advanceBlocks(1);
    submit(world.right, world.delivery(world.left, 1, 5, TwoChains.QUORUM));
    world.advanceBlocks(1);
    List<Long> order = world.right.executions().stream().map(Execution::index).toList();
    assertEquals(LongStream.rangeClosed(1, 5).boxed().toList(), order);
    assertEquals(5, world.right.inboxLatest().count());
    assertEquals(world.left.outbox().accAt(5), world.right.inboxLatest().acc());
    assertEquals(10 + 11 + 12 + 13 + 14, world.right.ledger().minted());
  }

  @Test
  void aRepeatedDeliveryIsNotSubmitted() throws ChainUnavailableException {
    sendGood(2);
    Delivery delivery = world.delivery(world.left, 1, 2, TwoChains.QUORUM);
    submit(world.right, delivery);
    world.advanceBlocks(1);
    assertInstanceOf(Submission.AlreadyDelivered.class, submit(world.right, delivery));
  }

  @Test
  void theSecondOfTwoSubmittersReverts() throws ChainUnavailableException {
    sendGood(2);
    Delivery delivery = world.delivery(world.left, 1, 2, TwoChains.QUORUM);
    DeliverySubmitter second = world.right.chain().rpc(1).submitter(world.right.incoming());
    submit(world.right, delivery);
    Submission.Sent sent = assertInstanceOf(Submission.Sent.class, second.submit(delivery));
    world.advanceBlocks(1);
    assertEquals(List.of("AlreadyDelivered"), world.rightEvents.refused);
    assertEquals(List.of(0), world.rightEvents.submitters);
    assertTrue(second.check(sent).toString().contains("success=false"));
  }

  @Test
  void theInboxRefusesInvalidDeliveriesAsTheContractDoes() throws ChainUnavailableException {
    sendGood(4);
    submit(world.right, world.delivery(world.left, 1, 1, TwoChains.QUORUM));
    world.advanceBlocks(1);
    assertRefused("Gap(2, 3)", world.delivery(world.left, 3, 4, TwoChains.QUORUM));
    assertRefused("NotEnoughStake", world.delivery(world.left, 2, 3, TwoChains.QUORUM - 1));
    assertRefused(
        "WrongEpoch(1, 2)", world.delivery(world.left, 2, 3, 3, new Epoch(2), TwoChains.QUORUM));
    assertRefused(
        "WrongSequence(1, 1)", world.delivery(world.left, 2, 3, 1, Epoch.FIRST, TwoChains.QUORUM));
    assertRefused("NotEnoughStake", withAnotherAmount(2));
    assertEquals(1, world.right.inboxLatest().count());
  }

  private Delivery withAnotherAmount(long index) {
    Delivery good = world.delivery(world.left, index, index, TwoChains.QUORUM);
    return Altered.of(
        good, "entries", List.of(TransferApplication.good(1_000_000, 40).entry(index)));
  }

  private void assertRefused(String reason, Delivery delivery) throws ChainUnavailableException {
    assertEquals(new Submission.Refused(reason), submit(world.right, delivery));
  }

  @Test
  void aReceiptRefundsOnlyFailedAndExpiredTransfers() throws ChainUnavailableException {
    world.left.send(TransferApplication.good(5, 8));
    world.left.send(TransferApplication.reverting(7, 100));
    world.left.send(TransferApplication.expiring(11, 20, world.left.chain().nowSeconds() + 1));
    world.left.send(TransferApplication.good(13, 0));
    world.advanceBlocks(4);
    assertEquals(5 + 7 + 11, world.supply.inFlight());
    submit(world.right, world.delivery(world.left, 1, 4, TwoChains.QUORUM));
    world.advanceBlocks(4);
    assertEquals(
        List.of(Outcome.EXECUTED, Outcome.FAILED, Outcome.EXPIRED, Outcome.EXECUTED),
        world.right.executions().stream().map(Execution::outcome).toList());
    assertEquals(1, world.right.outbox().count());
    submit(world.left, world.delivery(world.right, 1, 1, TwoChains.QUORUM));
    world.advanceBlocks(1);
    assertEquals(
        List.of("1 EXECUTED", "2 FAILED refunded", "3 EXPIRED refunded", "4 EXECUTED"),
        world.leftEvents.receipts);
    assertEquals(0, world.supply.inFlight());
    assertEquals(TokenLedger.INITIAL_BALANCE - 5, world.left.ledger().accounts());
    assertEquals(TokenLedger.INITIAL_BALANCE + 5, world.right.ledger().accounts());
    assertEquals(Optional.empty(), world.supply.violation());
  }

  @Test
  void aReorgUndoesAndReplaysTransactions() throws ChainUnavailableException {
    world.left.send(TransferApplication.good(5, 8));
    world.advanceBlocks(1);
    world.left.send(TransferApplication.good(7, 8));
    world.advanceBlocks(1);
    BlockRef before = world.left.chain().heads().latest().ref();
    world.left.chain().reorg(2);
    assertEquals(before.number(), world.left.chain().heads().latest().ref().number());
    assertNotEquals(before, world.left.chain().heads().latest().ref());
    world.advanceBlocks(1);
    assertEquals(
        List.of(1L, 2L),
        List.of(world.left.outbox().entry(1).index(), world.left.outbox().entry(2).index()));
    assertEquals(7, TransferApplication.amountOf(world.left.outbox().entry(2)));
    assertEquals(5 + 7, world.left.ledger().locked());
    assertEquals(List.of(2), world.leftEvents.reorgs);
  }

  @Test
  void aReorgedDeliveryIsExecutedAgain() throws ChainUnavailableException {
    sendGood(3);
    submit(world.right, world.delivery(world.left, 1, 3, TwoChains.QUORUM));
    world.advanceBlocks(1);
    assertEquals(3, world.right.inboxLatest().count());
    world.right.chain().reorg(1);
    world.advanceBlocks(1);
    assertEquals(3, world.right.inboxLatest().count());
    assertEquals(3, world.right.executions().size());
    assertEquals(1, world.right.outbox().count());
    assertEquals(10 + 11 + 12, world.right.ledger().minted());
  }

  @Test
  void finalityAdvancesInOrderDespiteReorgs() {
    TwoChains reorging = new TwoChains(FAULT_FREE.withReorgs(500, 2), 7);
    reorging.advanceBlocks(50);
    assertTrue(reorging.leftEvents.reorgs.size() > 5);
    assertEquals(LongStream.rangeClosed(1, 48).boxed().toList(), reorging.leftEvents.finalized);
  }

  @Test
  void aHaltedChainMakesNoBlocks() {
    world.advanceBlocks(3);
    world.left.chain().halt(10 * TwoChains.BLOCK_MILLIS);
    world.advanceBlocks(9);
    assertEquals(3, world.left.chain().heads().latest().ref().number());
    world.advanceBlocks(2);
    assertEquals(5, world.left.chain().heads().latest().ref().number());
  }
}
