package dev.mallard.operations.family.model.guide;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.family.model.route.RouteHold;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Supplies dapps and users with information that must be read from a bridge's chains, such as
 * tokens, quotes and message details. The methods may be called from any thread. They block, for
 * several seconds if a chain is unreachable.
 */
public interface BridgeGuide extends AutoCloseable {
  /** Returns the chains that this guide can read, without blocking. */
  List<RsmId> chains();

  /**
   * Returns the public RPC URLs that the web UI calls directly, because the wallets of those chains
   * only sign and send no requests. Does not block.
   */
  default List<URI> browserRpcs() {
    return List.of();
  }

  /** Returns the bridge's contracts and tokens. */
  BridgeDirectory deployment();

  /** Returns each connection's escrow, and the stake that can be slashed for stealing it. */
  EscrowCover.Overview escrow();

  /**
   * Returns the current cost of a message or transfer, with warnings about anything that would
   * delay or prevent it.
   *
   * @param request a request whose source and destination are among {@link #chains}
   * @throws IOException if either chain is unreachable
   */
  Quote quote(QuoteRequest request) throws IOException;

  /**
   * Returns the age of the overdue message that a recent {@link #quote} has found on the chains, or
   * 0 if there is none. Does not block.
   */
  default long overdueSeconds(StreamId stream) {
    return 0;
  }

  /**
   * Returns the details of a message, or empty if the source chain does not show the message in the
   * transaction {@code sentIn}.
   *
   * @param id a message whose source and destination are among {@link #chains}
   * @throws IOException if either chain is unreachable
   */
  Optional<MessageDetails> details(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException;

  /**
   * Returns whether a token route still holds a transfer's payout or refund, or has settled it. It
   * is empty if the route is unlisted, or has recorded neither a waiting payout nor an outcome,
   * which a lagging RPC also causes.
   *
   * @param chain the transfer's source or destination, which must be among {@link #chains}
   * @throws IOException if that chain is unreachable
   */
  default Optional<RouteHold> hold(RsmId chain, BridgeAddress route, RouteTransfer transfer)
      throws IOException {
    return Optional.empty();
  }

  /** Decodes the revert data of a message's recipient, without blocking. */
  Revert explain(Bytes data);

  /** Decodes the reason that a recipient on the given chain has returned, without blocking. */
  default Revert explain(RsmId destination, Bytes data) {
    return explain(data);
  }

  @Override
  void close();

  /** A decoded revert, with the error's machine-readable name and a human-readable explanation. */
  record Revert(String name, String text) {}
}
