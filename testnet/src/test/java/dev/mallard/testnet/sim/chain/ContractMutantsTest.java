package dev.mallard.testnet.sim.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.testnet.sim.plan.SimSignatures;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that mutant contracts cause damage, and that the supply invariant detects it. */
final class ContractMutantsTest {
  private static final ChainProfile FAULT_FREE = ChainProfile.faultFree(TwoChains.BLOCK_MILLIS, 2);

  private static TwoChains world(ContractLogic leftLogic, ContractLogic rightLogic) {
    TwoChains world = new TwoChains(FAULT_FREE, 3, leftLogic, rightLogic);
    world.left.send(TransferApplication.good(5, 8));
    world.left.send(TransferApplication.reverting(6, 8));
    world.left.send(TransferApplication.good(7, 8));
    world.advanceBlocks(4);
    return world;
  }

  private static void submit(VirtualContracts chain, Delivery delivery)
      throws ChainUnavailableException {
    chain.chain().rpc(0).submitter(chain.incoming()).submit(delivery);
  }

  private static void assertCaught(String expectedMessage, TwoChains world) {
    Exception caught = assertThrows(IllegalStateException.class, () -> world.advanceBlocks(1));
    assertTrue(String.valueOf(caught.getMessage()).contains(expectedMessage), caught.getMessage());
  }

  @Test
  void anInboxThatDoesNotCheckTheCountExecutesTwice() throws ChainUnavailableException {
    InboxRules good = TwoChains.rules(1, 2);
    InboxRules ignoresCount =
        new InboxRules() {
          @Override
          public int skip(long count, Delivery delivery) {
            return 0;
          }

          @Override
          public boolean isNext(long expected, long found) {
            return true;
          }

          @Override
          public boolean isCertified(Certificate certificate) {
            return good.isCertified(certificate);
          }
        };
    TwoChains world =
        world(TwoChains.contracts(2, 1), TwoChains.contracts(1, 2).with(ignoresCount));
    submit(world.right, world.delivery(world.left, 1, 2, TwoChains.QUORUM));
    world.advanceBlocks(1);
    submit(world.right, world.delivery(world.left, 1, 3, TwoChains.QUORUM));
    assertCaught("1 transfers of stream 1-2 were executed twice", world);
  }

  @Test
  void anInboxThatVerifiesNothingExecutesForgedEntries() throws ChainUnavailableException {
    InboxRules acceptsAll = certificate -> true;
    TwoChains world = world(TwoChains.contracts(2, 1), TwoChains.contracts(1, 2).with(acceptsAll));
    List<OutboxEntry> forged = List.of(entry(1), entry(2), entry(3), entry(4));
    Attestation attestation =
        new Attestation(world.left.outgoing(), Epoch.FIRST, 4, 4, Hash32.ZERO, Hash32.ZERO);
    submit(world.right, world.certified(forged, attestation, 1));
    assertCaught("1 transfers of stream 1-2 were executed though not sent", world);
  }

  private static OutboxEntry entry(long index) {
    return TransferApplication.good(1000, 8).entry(index);
  }

  @Test
  void anInboxWithoutTheEpochCheckAcceptsAnotherEpochsCertificate()
      throws ChainUnavailableException {
    StakeTable now = TwoChains.table(1);
    StakeTable before = new StakeTable(now.rsm(), new Epoch(2), now.validators(), now.faultModel());
    CertificateVerifier otherVerifier =
        new CertificateVerifier(
            StakeTables.only(before),
            new AttestationDigest(new RsmId(2), TwoChains.INBOX),
            new SimSignatures(),
            new KeccakAccumulator());
    InboxRules ignoresEpoch =
        new InboxRules() {
          @Override
          public boolean isCurrentEpoch(Epoch inForce, Epoch found) {
            return true;
          }

          @Override
          public boolean isCertified(Certificate certificate) {
            return otherVerifier.isValid(certificate);
          }
        };
    TwoChains world =
        world(TwoChains.contracts(2, 1), TwoChains.contracts(1, 2).with(ignoresEpoch));
    submit(world.right, world.delivery(world.left, 1, 3, 3, new Epoch(2), TwoChains.QUORUM));
    world.advanceBlocks(1);
    assertEquals(3, world.right.inboxLatest().count());
  }

  @Test
  void aDoubleRefundIsDetected() throws ChainUnavailableException {
    TransferApplication good = new TransferApplication();
    TransferApplication refundsTwice =
        new TransferApplication() {
          @Override
          public boolean onReceipt(OutboxEntry sent, Outcome outcome, TokenLedger ledger) {
            good.onReceipt(sent, outcome, ledger);
            return good.onReceipt(sent, outcome, ledger);
          }
        };
    TwoChains world =
        world(TwoChains.contracts(2, 1).with(refundsTwice), TwoChains.contracts(1, 2));
    submit(world.right, world.delivery(world.left, 1, 3, TwoChains.QUORUM));
    world.advanceBlocks(4);
    submit(world.left, world.delivery(world.right, 1, 1, TwoChains.QUORUM));
    assertCaught("1 transfers of stream 1-2 were refunded twice", world);
  }

  @Test
  void aRefundOfAnExecutedTransferIsDetected() throws ChainUnavailableException {
    TransferApplication good = new TransferApplication();
    TransferApplication refundsAll =
        new TransferApplication() {
          @Override
          public boolean onReceipt(OutboxEntry sent, Outcome outcome, TokenLedger ledger) {
            return good.onReceipt(sent, Outcome.FAILED, ledger);
          }
        };
    TwoChains world = world(TwoChains.contracts(2, 1).with(refundsAll), TwoChains.contracts(1, 2));
    submit(world.right, world.delivery(world.left, 1, 3, TwoChains.QUORUM));
    world.advanceBlocks(4);
    submit(world.left, world.delivery(world.right, 1, 1, TwoChains.QUORUM));
    assertCaught("2 transfers of stream 1-2 were refunded though executed", world);
  }
}
