package dev.mallard.chain.cometbft;

import dev.mallard.chain.generated.cometbft.CanonicalVote;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The votes that closed a height.
 *
 * @param votes one a validator, in the order of the set; absent ones too
 */
record Commit(long height, int round, BlockId block, List<Vote> votes) {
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
    } catch (IOException notInMemory) {
      throw new UncheckedIOException(notInMemory);
    }
    return Bytes.wrap(signed.toByteArray());
  }
}
