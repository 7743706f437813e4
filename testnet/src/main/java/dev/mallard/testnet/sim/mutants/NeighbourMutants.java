package dev.mallard.testnet.sim.mutants;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.store.kv.StoreException;
import dev.mallard.testnet.sim.forward.ForwardingConnector;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.plan.Altered;
import dev.mallard.testnet.sim.world.Mutant;
import dev.mallard.testnet.sim.world.SimNode;
import dev.mallard.wire.PeerMessage;

/** Nodes that serve two chains and take one for the other; with a single one they are sound. */
final class NeighbourMutants {
  private NeighbourMutants() {}

  /** Reads the Outbox towards the other one. */
  static Mutant wrongOutbox() {
    return Replacing.chain((node, sound) -> {
      return new ForwardingConnector(sound) {
        @Override
        public OutboxRead readOutbox(
            StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
            throws ChainUnavailableException {
          return super.readOutbox(node.otherThan(stream), cursor, finalized, blocksMax);
        }
      };
    });
  }

  /** Takes what the Inbox has of the other one for what it has of this one. */
  static Mutant wrongInbox() {
    return Replacing.chain((node, sound) -> {
      return new ForwardingConnector(sound) {
        @Override
        public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
          return super.inbox(node.otherThan(stream), at);
        }
      };
    });
  }

  /** After a restart goes on with what the disk remembers of the other one. */
  static Mutant wrongRecords() {
    return Replacing.ports((replica, sound) -> {
      return Altered.of(
          sound,
          "journal",
          new ForwardingJournal(sound.journal()) {
            @Override
            public RecoveredSource loadSource(StreamId stream) throws StoreException {
              return super.loadSource(replica.process().otherThan(stream));
            }
          });
    });
  }

  /** Knows who speaks by the place in a table, and looks it up in the table of the stream. */
  static Mutant wrongSpeaker() {
    return new Mutant() {
      @Override
      public ReplicaId speaker(SimNode node, ReplicaId from, PeerMessage message) {
        return message.subject().map(stream -> node.namesake(from, stream)).orElse(from);
      }
    };
  }
}
