package dev.mallard.testnet.sim.mutants;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.chain.ContractLogic;
import dev.mallard.testnet.sim.chain.InboxRules;
import dev.mallard.testnet.sim.chain.TokenLedger;
import dev.mallard.testnet.sim.chain.TransferApplication;
import dev.mallard.testnet.sim.forward.ForwardingConnector;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.function.UnaryOperator;

/** Mutants of the contracts and of the chain connector. */
final class ChainMutants {
  private ChainMutants() {}

  /** Returns a mutant that alters the Inbox or application logic on every chain. */
  static Mutant contracts(UnaryOperator<ContractLogic> mutation) {
    return new Mutant() {
      @Override
      public ContractLogic contracts(ContractLogic original) {
        return mutation.apply(original);
      }
    };
  }

  /**
   * Returns contract logic whose Inbox executes every delivery in full, including entries that it
   * has already executed.
   */
  static ContractLogic reexecuting(ContractLogic original) {
    return original.with(
        new InboxRules() {
          @Override
          public int skip(long count, Delivery delivery) {
            return 0;
          }

          @Override
          public boolean isNext(long expected, long found) {
            return found <= expected;
          }

          @Override
          public boolean isSequenceNew(long last, long found) {
            return true;
          }

          @Override
          public boolean isCertified(Certificate certificate) {
            return original.rules().isCertified(certificate);
          }
        });
  }

  /**
   * Returns contract logic whose Inbox accepts certificates of any known epoch, not only of the
   * epoch in force.
   */
  static ContractLogic acceptingAnyEpoch(ContractLogic original) {
    return original.with(
        new InboxRules() {
          @Override
          public boolean isCurrentEpoch(Epoch inForce, Epoch found) {
            return true;
          }

          @Override
          public boolean isCertified(Certificate certificate) {
            return original.rules().isCertified(certificate);
          }
        });
  }

  /** Returns contract logic whose Inbox accepts any certificate. */
  static ContractLogic acceptingAnyCertificate(ContractLogic original) {
    return original.with(certificate -> true);
  }

  /**
   * Returns contract logic whose token application refunds a transfer on every receipt, even if the
   * transfer succeeded.
   */
  static ContractLogic refundingAlways(ContractLogic original) {
    return original.with(
        new TransferApplication() {
          @Override
          public boolean onReceipt(OutboxEntry sent, Outcome outcome, TokenLedger ledger) {
            super.onReceipt(sent, Outcome.FAILED, ledger);
            return true;
          }
        });
  }

  /** Returns a mutant that treats every RPC response as complete, even if logs are missing. */
  static Mutant ignoringMissingLogs() {
    return Replacing.chain((node, original) -> node.trustingConnector());
  }

  /** Returns a mutant that reports the latest block as finalized. */
  static Mutant latestAsFinalized() {
    return Replacing.chain((node, original) -> new LatestAsFinalizedConnector(original));
  }

  private static final class LatestAsFinalizedConnector extends ForwardingConnector {
    LatestAsFinalizedConnector(ChainConnector original) {
      super(original);
    }

    @Override
    public ChainHeads heads() throws ChainUnavailableException {
      BlockHead latest = super.heads().latest();
      return new ChainHeads(latest, latest);
    }

    @Override
    public OutboxRead readOutbox(
        StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
        throws ChainUnavailableException {
      return super.readOutbox(stream, cursor, super.heads().finalized(), blocksMax);
    }
  }
}
