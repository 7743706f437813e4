package dev.mallard.family.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.family.token.RateLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * A token bridge's accounts with one remote chain, after one block. All amounts are in the unit of
 * the token's origin chain.
 */
public interface TokenAccounts {
  /** Returns the token bridge's address. */
  BridgeAddress bridge();

  /** Returns this chain's tokens that are registered for deposits. */
  Set<BridgeAddress> originTokens();

  /** Returns the origin addresses of the remote chain's tokens that are wrapped here. */
  Set<BridgeAddress> wrappedTokens();

  /** Reads the balances of one of this chain's tokens, which need not be registered. */
  Escrow escrow(BridgeAddress token) throws IOException;

  /** Reads the wrapped form of a remote token, if it has one. */
  Optional<Supply> supply(BridgeAddress origin) throws IOException;

  /** Returns the payouts that wait, from all chains. They are already deducted from the escrow. */
  List<Payout> delayedPayouts() throws IOException;

  /** Returns what waits for a retry or a claim. */
  List<OpenItem> openItems() throws IOException;

  /**
   * Returns the sent transfers that the state records, and that are therefore known without blocks.
   */
  List<TokenEntry.Transfer> recordedTransfers();

  /** Returns the id by which this bridge knows the refund of a transfer that it sent. */
  Hash32 refundId(long index, Bytes payload);

  /** Returns the refund that an incoming entry caused here, if it may have been cancelled. */
  Optional<Hash32> refundCausedBy(Hash32 entry);

  /** Returns false if the bridge pays a refund for every answer, as version 1 contracts do. */
  boolean checksRefunds();

  /** Returns whether a bridge that checks refunds would still pay this one. */
  boolean isRefundable(Hash32 refund) throws IOException;

  /** Returns whether the Inbox keeps an incoming answer for a retry. */
  boolean isKept(OutboxEntry answer) throws IOException;

  /** Returns the highest incoming index that a rewind has undone, or 0 ([EPOCH-9]). */
  long voidUntil();

  /** Returns whether a rewind has undone an incoming entry. */
  boolean isVoid(Hash32 entry) throws IOException;

  /** What an issuer has evidently done to the bridge's holding. */
  enum IssuerAction {
    FROZEN,
    CLAWED_BACK,
    DESTROYED
  }

  /**
   * A token on its origin chain.
   *
   * @param asset its id, on a chain that numbers its tokens
   * @param amount the escrow for the remote chain
   * @param forOthers the escrow for third chains
   * @param balance what the bridge holds, without storage deposits
   * @param warnings the issuer's powers over the escrow
   */
  record Escrow(
      Optional<String> asset,
      BigInteger amount,
      BigInteger forOthers,
      BigInteger balance,
      Optional<RateLimit> limit,
      Optional<IssuerAction> issuerAction,
      List<String> warnings) {}

  /**
   * A wrapped token.
   *
   * @param decimals the decimals that it assumes for its original
   * @param controllers the roles that can change holders' balances; there must be none
   */
  record Supply(
      BridgeAddress address,
      Optional<String> asset,
      String symbol,
      int decimals,
      BigInteger amount,
      Optional<RateLimit> limit,
      List<String> controllers) {}

  /**
   * A delayed payout.
   *
   * @param token the token's address on this chain
   * @param cause the incoming entry that caused it, if a rewind could void or repeat the payout
   */
  record Payout(
      BridgeAddress token, BigInteger amount, boolean isFromRemote, Optional<Hash32> cause) {}
}
