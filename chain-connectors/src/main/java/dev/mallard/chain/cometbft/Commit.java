package dev.mallard.chain.cometbft;

import dev.mallard.chain.proto.ProtoWriter;
import java.time.Instant;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The votes that closed a height.
 *
 * @param votes one a validator, in the order of the set; absent ones too
 */
record Commit(long height, int round, BlockId block, List<Vote> votes) {
  private static final int PRECOMMIT = 2;

  Commit {
    votes = List.copyOf(votes);
  }

  /** What a validator did. */
  enum Choice {
    /** Nothing was heard of it in time. */
    ABSENT,
    /** It voted for this block. */
    BLOCK,
    /** It voted for none in this round. */
    NIL
  }

  /** One validator's vote. Whose it is, its place in the list says. */
  record Vote(Choice choice, Instant time, Bytes signature) {}

  /** What a validator signs to vote for the block at that time ({@code CanonicalVote}). */
  Bytes signedBytes(String chainId, Instant time) {
    return new ProtoWriter()
        .number(1, PRECOMMIT)
        .fixed(2, height)
        .fixed(3, round)
        .message(4, block.proto())
        .message(5, Header.timestamp(time))
        .text(6, chainId)
        .toDelimitedBytes();
  }
}
