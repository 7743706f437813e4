package dev.mallard.guide;

import dev.mallard.chain.MessageId;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * What only a bridge's chains know, for dapps and people; a chain family implements it. Blocks, for
 * some seconds if a chain is unreachable; any thread.
 */
public interface BridgeGuide extends AutoCloseable {
  /** The chains that it knows. Returns at once. */
  List<RsmId> chains();

  /** Contracts and tokens. */
  BridgeDirectory deployment();

  /** Each connection's escrow, and the stake that can be slashed for it. */
  EscrowCover.Overview escrow();

  /**
   * What something would cost now, and what it would meet.
   *
   * @param request between two of {@link #chains}
   * @throws IOException if one of them is unreachable
   */
  Quote quote(QuoteRequest request) throws IOException;

  /**
   * Empty if the source chain does not show the message in that transaction.
   *
   * @param id of a stream between two of {@link #chains}
   * @throws IOException if one of them is unreachable
   */
  Optional<MessageDetails> details(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException;

  /** Decodes the data with which a message's recipient failed. Returns at once. */
  Revert explain(Bytes data);

  @Override
  void close();

  /** An error's name for programs, and its text for people. */
  record Revert(String name, String text) {}
}
