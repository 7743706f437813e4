package dev.mallard.chain.cometbft;

import dev.mallard.chain.generated.cometbft.CanonicalVote;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The precommit votes that finalized a block.
 *
 * @param votes one vote for each validator, absent validators included, in the order of the set
 */
record Commit(long height, int round, BlockId block, List<Vote> votes) {
  Commit {
    votes = List.copyOf(votes);
  }

  /** How a validator voted. */
  enum Choice {
    /** The validator's vote did not arrive in time. */
    ABSENT,
    /** The validator voted for this block. */
    BLOCK,
    /** The validator voted for no block in this round. */
    NIL
  }

  /** One validator's vote. Its index in the commit identifies the validator. */
  record Vote(Choice choice, Instant time, Bytes signature) {}

  /**
   * Returns the {@code CanonicalVote} bytes that a validator signs to vote for this block with the
   * given timestamp.
   */
  Bytes signedBytes(String chainId, Instant time) {
    ByteArrayOutputStream signed = new ByteArrayOutputStream();
    try {
      CanonicalVote.newBuilder()
          .setType(CanonicalVote.Type.PRECOMMIT)
          .setHeight(height)
          .setRound(round)
          .setBlockId(block.proto())
          .setTimestamp(Header.timestamp(time))
          .setChainId(chainId)
          .build()
          .writeDelimitedTo(signed);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Bytes.wrap(signed.toByteArray());
  }
}
