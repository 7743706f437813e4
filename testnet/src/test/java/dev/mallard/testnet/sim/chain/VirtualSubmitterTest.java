package dev.mallard.testnet.sim.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VirtualSubmitterTest {
  private static final ChainProfile FAULT_FREE = ChainProfile.faultFree(TwoChains.BLOCK_MILLIS, 2);

  private static TwoChains world(ChainProfile profile) {
    TwoChains world = new TwoChains(profile, 3);
    world.left.send(TransferApplication.good(5, 8));
    world.left.send(TransferApplication.good(6, 8));
    world.advanceBlocks(4);
    return world;
  }

  private static Delivery delivery(TwoChains world) {
    return world.delivery(world.left, 1, 2, TwoChains.QUORUM);
  }

  private static DeliverySubmitter submitter(TwoChains world) {
    return world.right.chain().rpc(0).submitter(world.right.incoming());
  }

  @Test
  void aTransactionIsPendingThenMined() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE);
    DeliverySubmitter submitter = submitter(world);
    Submission.Sent sent =
        assertInstanceOf(Submission.Sent.class, submitter.submit(delivery(world)));
    assertEquals(new SubmissionStatus.Pending(sent), submitter.check(sent));
    world.advanceBlocks(1);
    SubmissionStatus.Mined mined =
        assertInstanceOf(SubmissionStatus.Mined.class, submitter.check(sent));
    assertTrue(mined.success());
    assertEquals(world.right.chain().heads().latest().ref(), mined.block());
  }

  @Test
  void aStuckTransactionIsReplacedAndThenMined() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE.withPoolFaults(0, 1000, 0, 0));
    DeliverySubmitter submitter = submitter(world);
    Submission.Sent first =
        assertInstanceOf(Submission.Sent.class, submitter.submit(delivery(world)));
    Submission.Sent sent = first;
    int checks = 0;
    while (submitter.check(sent) instanceof SubmissionStatus.Pending pending && checks < 10) {
      checks++;
      sent = pending.current();
      world.advanceBlocks(1);
    }
    assertEquals(4, checks);
    assertNotEquals(first.transaction(), sent.transaction());
    assertEquals(2, world.right.inboxLatest().count());
    assertInstanceOf(SubmissionStatus.Mined.class, submitter(world).check(first));
  }

  @Test
  void aDroppedTransactionIsSentAgain() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE.withPoolFaults(1000, 0, 0, 0));
    DeliverySubmitter submitter = submitter(world);
    Submission.Sent sent =
        assertInstanceOf(Submission.Sent.class, submitter.submit(delivery(world)));
    world.advanceBlocks(3);
    assertEquals(0, world.right.inboxLatest().count());
    SubmissionStatus.Pending pending =
        assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent));
    assertNotEquals(sent, pending.current());
    world.advanceBlocks(1);
    assertInstanceOf(SubmissionStatus.Mined.class, submitter.check(pending.current()));
  }

  private static List<Submission.Sent> submitEach(TwoChains world, DeliverySubmitter submitter)
      throws ChainUnavailableException {
    List<Submission.Sent> sent = new ArrayList<>();
    for (long index = 1; index <= 2; index++) {
      Delivery one = world.delivery(world.left, index, index, TwoChains.QUORUM);
      sent.add(assertInstanceOf(Submission.Sent.class, submitter.submit(one)));
    }
    return sent;
  }

  @Test
  void consecutiveDeliveriesAreMinedInOneBlock() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE);
    DeliverySubmitter submitter = submitter(world);
    List<Submission.Sent> sent = submitEach(world, submitter);
    assertEquals(List.of(0L, 1L), sent.stream().map(Submission.Sent::nonce).toList());
    world.advanceBlocks(1);
    assertEquals(2, world.right.inboxLatest().count());
    assertEquals(2, world.rightEvents.submitters.size());
    for (Submission.Sent one : sent) {
      assertInstanceOf(SubmissionStatus.Mined.class, submitter.check(one));
    }
  }

  @Test
  void anAbandonedDeliveryIsReplacedOrReverts() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE);
    DeliverySubmitter submitter = submitter(world);
    List<Submission.Sent> sent = submitEach(world, submitter);
    Submission.Sent replacement =
        assertInstanceOf(Submission.Sent.class, submitter.submit(delivery(world)));
    assertEquals(sent.getFirst().nonce(), replacement.nonce());
    world.advanceBlocks(1);
    assertEquals(List.of("AlreadyDelivered"), world.rightEvents.refused);
  }

  @Test
  void aDelayedTransactionWaitsForSomeBlocks() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE.withPoolFaults(0, 0, 1000, 1));
    submitter(world).submit(delivery(world));
    world.advanceBlocks(1);
    assertEquals(0, world.right.inboxLatest().count());
    world.advanceBlocks(1);
    assertEquals(2, world.right.inboxLatest().count());
  }

  @Test
  void aSubmissionWhoseResponseWasLostIsNotRepeated() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE);
    DeliverySubmitter submitter = submitter(world);
    world.right.chain().faults(0).inject(RpcFault.ERRORS, 1000, Long.MAX_VALUE);
    long taken = 0;
    while (taken == 0) {
      assertThrows(ChainUnavailableException.class, () -> submitter.submit(delivery(world)));
      world.advanceBlocks(1);
      taken = world.right.inboxLatest().count();
    }
    world.right.chain().faults(0).heal();
    assertInstanceOf(Submission.AlreadyDelivered.class, submitter.submit(delivery(world)));
    assertEquals(1, world.rightEvents.submitters.size());
  }

  @Test
  void aStaleReplicasDuplicateDeliveryReverts() throws ChainUnavailableException {
    TwoChains world = world(FAULT_FREE);
    submitter(world).submit(delivery(world));
    world.advanceBlocks(1);
    world.right.chain().faults(1).inject(RpcFault.STALE, 2, Long.MAX_VALUE);
    DeliverySubmitter stale = world.right.chain().rpc(1).submitter(world.right.incoming());
    Submission.Sent sent = assertInstanceOf(Submission.Sent.class, stale.submit(delivery(world)));
    world.advanceBlocks(1);
    assertInstanceOf(SubmissionStatus.Pending.class, stale.check(sent));
    world.advanceBlocks(2);
    SubmissionStatus.Mined mined =
        assertInstanceOf(SubmissionStatus.Mined.class, stale.check(sent));
    assertEquals(false, mined.success());
  }
}
