package dev.mallard.node.link;

import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import java.util.OptionalLong;

/**
 * Tells whether an event that is missing from the message index has not happened on the local
 * chain, or may be in blocks that the index has not read. No method blocks.
 */
public interface LocalHistory {
  /** The history of an index without gaps. */
  LocalHistory COMPLETE =
      new LocalHistory() {
        @Override
        public boolean isPending(MessageId incoming, boolean predatesStart) {
          return true;
        }

        @Override
        public Events eventsSince(StreamId stream, long chainMillis) {
          return Events.INDEXED;
        }
      };

  /** Whether the index holds all finalized events of a period. */
  enum Events {
    INDEXED,
    /** The node is still reading some of the period's events. */
    UNREAD,
    /**
     * The node will not read some of the period's events from its chain, for example because their
     * blocks are pruned.
     */
    LOST
  }

  /**
   * Returns whether an incoming message for which the index has no outcome really has none, judging
   * by the Inbox's counters and the blocks that the index lacks.
   *
   * @param predatesStart whether the Inbox may have accepted the message before this node started
   */
  boolean isPending(MessageId incoming, boolean predatesStart);

  /**
   * Returns the number of a stream's finalized entries on the local chain, once it has been read.
   */
  default OptionalLong count(StreamId stream) {
    return OptionalLong.of(0);
  }

  /** Returns the rewinds of an incoming stream. */
  default InboxRecovery recovery(StreamId incoming) {
    return InboxRecovery.NONE;
  }

  /**
   * Returns whether the index holds a stream's finalized events from a given time of the local
   * chain onwards.
   */
  Events eventsSince(StreamId stream, long chainMillis);
}
