package dev.mallard.operations.family;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenInspection;
import dev.mallard.operations.family.model.token.TokenListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.TransferRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the TokenBridge of a {@link Deployment}. Tokens have their 20-byte addresses on this chain,
 * where zero is the native token. Amounts are in the token's smallest unit on this chain.
 */
public interface TokenBridgePort extends TokenCarrier {
  BridgeAddress address() throws IOException;

  /**
   * Returns the address of a remote chain's TokenBridge, if this TokenBridge has registered one.
   */
  Optional<BridgeAddress> peer(RsmId remote) throws IOException;

  /** Fails with a remedy if no token can be registered for a remote chain yet. */
  default void requireCanRegister(ChainDescriptor remote) throws IOException {}

  /**
   * Returns how many more transfers from a chain can wait here as delayed payouts ([AVM-8]). It is
   * empty if their number is not limited, or that chain's TokenBridge is not registered here.
   */
  default Optional<Long> freeSlots(RsmId from) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the gas with which each transfer is executed on a destination chain. It is the default
   * gas until that chain's TokenBridge is registered here.
   */
  long arrivalGas(RsmId destination) throws IOException;

  /** Returns the native token, the chain file's tokens, and the registered original tokens. */
  List<BridgeAddress> originals() throws IOException;

  /** Returns what a token reports, whether or not it is registered. */
  TokenMetadata metadata(BridgeAddress token) throws IOException;

  /** Examines an address, whether or not it is registered. The native token needs no request. */
  TokenInspection inspect(BridgeAddress token) throws IOException;

  /**
   * Returns why the TokenBridge cannot safely lock a token that is otherwise valid, such as a
   * rebasing token; empty if it can.
   */
  default Optional<String> escrowObjection(BridgeAddress token) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns a warning for each power that a token's issuer has over the tokens that the TokenBridge
   * has locked, as far as the chain shows these powers.
   */
  default List<String> issuerWarnings(BridgeAddress token) throws IOException {
    return List.of();
  }

  /** Returns the token that an address wraps, or else the address as a token of this chain. */
  TokenId originOf(BridgeAddress token) throws IOException;

  /**
   * Returns a token as it exists on this chain, original or wrapped, or empty if it is not
   * registered here.
   */
  Optional<LocalToken> find(TokenId token) throws IOException;

  /**
   * Returns a token as it exists on this chain, or empty if it is not registered here. Unlike
   * {@link #find}, it may leave the metadata unknown: it runs none of the token's own code, because
   * a faulty token must not block a payout.
   */
  default Optional<LocalToken> findForPayout(TokenId token) throws IOException {
    return find(token);
  }

  /** Returns whether an original token is registered for deposits towards a remote chain. */
  boolean acceptsDeposits(BridgeAddress token, RsmId remote) throws IOException;

  /** Returns the amount of an original token that is booked as escrow for a remote chain. */
  BigInteger escrowed(BridgeAddress token, RsmId remote) throws IOException;

  /**
   * Returns a lower bound on how much of an original token the TokenBridge lacks to cover its
   * escrows and its delayed payouts. It reads no logs. It is always zero if the contract itself
   * refuses deposits during such a shortfall.
   */
  default BigInteger shortfall(BridgeAddress token) throws IOException {
    return BigInteger.ZERO;
  }

  /** Returns how much of a wrapped token is at an address for which no one can have a key. */
  default BigInteger abandoned(BridgeAddress wrapped) throws IOException {
    return BigInteger.ZERO;
  }

  /** Returns the rate limit on a token's payouts for transfers from a chain, if there is one. */
  Optional<RateLimit> limit(BridgeAddress token, RsmId from) throws IOException;

  /**
   * Returns whether a registered token's rate limit for transfers from a chain was ever set or
   * removed, and fails if the chain's node cannot tell.
   */
  boolean wasLimitSet(TokenId token, RsmId from) throws IOException;

  /**
   * Lists the tokens that this chain can enumerate, for display. It returns within seconds, also if
   * the chain is unreachable, and remembers what it has read.
   */
  TokenListing listTokens();

  /**
   * Looks up on this chain the tokens that only other chains have listed, and lists those that
   * exist here.
   *
   * @param wanted the tokens, each with the metadata that its origin chain has reported
   */
  TokenListing listForms(Map<TokenId, TokenMetadata> wanted);

  /** Returns the transfer in an outgoing entry, if this chain's TokenBridge has sent it. */
  Optional<TransferEntry> transferIn(LoggedEntry entry) throws IOException;

  /**
   * Returns the waiting payouts of a selection. Having a transfer's index does not prove that a
   * payout belongs to that transfer, so a caller must check {@link TransferEntry#matches}. A forged
   * transfer can have the same index as a genuine transfer. On a chain that identifies payouts by
   * numbers, the result also has the payouts of the reverse stream's transfer with that index.
   */
  List<Payout> payoutsOf(Payout.Selection selection) throws IOException;

  /** Returns why a third party cannot release the payout now at a bounded cost. */
  Optional<String> releaseObstacle(Payout payout) throws IOException;

  /**
   * Returns the TokenBridge's record of a transfer from this chain, or empty if it has none. {@code
   * ticket} is the key under which that record is stored. Only families with {@link Family#tickets}
   * keep such records, which stay readable after the transfer's block is pruned.
   *
   * @param sentIn the transaction, which may be needed to name the sender
   */
  default Optional<TransferRecord> recordOf(
      MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the present state of an incoming transfer's delayed payout, or empty if no record shows
   * it.
   *
   * @param since the time of the block that delayed it
   */
  default Optional<TransferDelay> arrival(MessageId id, Instant since) throws IOException {
    return Optional.empty();
  }
}
