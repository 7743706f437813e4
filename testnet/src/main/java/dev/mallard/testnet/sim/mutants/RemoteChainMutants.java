package dev.mallard.testnet.sim.mutants;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.forward.ForwardingConnector;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimNode;

/**
 * Mutants that confuse two remote chains. They behave correctly in a node with only one remote
 * chain.
 */
final class RemoteChainMutants {
  private RemoteChainMutants() {}

  /**
   * Returns a mutant that, when asked for the Outbox entries addressed to one remote chain, reads
   * those addressed to another.
   */
  static Mutant wrongOutbox() {
    return Replacing.chain((node, original) -> {
      return new ForwardingConnector(original) {
        @Override
        public OutboxRead readOutbox(
            StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
            throws ChainUnavailableException {
          return super.readOutbox(node.otherThan(stream), cursor, finalized, blocksMax);
        }
      };
    });
  }

  /**
   * Returns a mutant that, when asked for the Inbox state of the stream from one remote chain,
   * reads that of another.
   */
  static Mutant wrongInbox() {
    return Replacing.chain((node, original) -> {
      return new ForwardingConnector(original) {
        @Override
        public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
          return super.inbox(node.otherThan(stream), at);
        }
      };
    });
  }

  /**
   * Returns a mutant that, after a restart, loads the stored state of the outgoing stream to the
   * wrong remote chain.
   */
  static Mutant wrongRecords() {
    return Replacing.ports((replica, original) -> {
      return Altered.of(
          original,
          "journal",
          new ForwardingJournal(original.journal()) {
            @Override
            public RecoveredSource loadSource(StreamId stream) throws StoreException {
              return super.loadSource(replica.process().otherThan(stream));
            }
          });
    });
  }

  /**
   * Returns a mutant that confuses validators of different remote chains. If validator i of chain B
   * sends a message about a stream with chain C, the mutant treats it as coming from validator i of
   * chain C.
   */
  static Mutant wrongSender() {
    return new Mutant() {
      @Override
      public ReplicaId apparentSender(SimNode node, ReplicaId from, PeerMessage message) {
        return message.subject().map(stream -> node.sameIndexReplica(from, stream)).orElse(from);
      }
    };
  }
}
