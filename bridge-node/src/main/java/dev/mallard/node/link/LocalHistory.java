package dev.mallard.node.link;

import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.StreamId;
import java.util.OptionalLong;

/** Tells what the absence of a local fact from the message index proves. No method blocks. */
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
    /** The node is still reading some of them. */
    UNREAD,
    /** The node will not read some of them from its chain. */
    LOST
  }

  /**
   * Returns whether the Inbox's counters and the gaps confirm that a message without an indexed
   * outcome has none.
   *
   * @param predatesStart whether the Inbox may have accepted it before this node started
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

  /** Returns the state of the events at or after a time of the local chain. */
  Events eventsSince(StreamId stream, long chainMillis);
}
