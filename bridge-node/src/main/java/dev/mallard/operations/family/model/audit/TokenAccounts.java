package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A TokenBridge's registered tokens and unsettled amounts for one remote chain, after one block.
 * All amounts are in the unit of the token's origin chain.
 *
 * @param originTokens this chain's tokens that are registered for deposits
 * @param wrappedTokens the origin addresses of the remote chain's tokens that are wrapped here
 * @param delayedPayouts the payouts that wait, from all chains, each with its amount in that unit;
 *     they are already deducted from the escrow
 * @param openItems what waits for a retry or a claim
 * @param recordedTransfers the sent transfers that the state records, and that are therefore known
 *     without blocks
 * @param refundsByCause the refunds that may have been cancelled, by the incoming entry that caused
 *     them
 * @param payloadHash the hash by which the bridge knows the payload of a transfer that it sent
 * @param checksRefunds false if the bridge pays a refund for every answer, as version 1 contracts
 *     do
 * @param canRewind whether a rewind of this chain's Inbox could void or repeat a payout
 * @param voidUntil the highest incoming index that a rewind has undone, or 0 ([EPOCH-9])
 */
public record TokenAccounts(
    BridgeAddress bridge,
    List<BridgeAddress> originTokens,
    List<BridgeAddress> wrappedTokens,
    Map<Payout, BigInteger> delayedPayouts,
    List<OpenItem> openItems,
    List<TokenEntry.Transfer> recordedTransfers,
    Map<Hash32, Hash32> refundsByCause,
    PayloadHash payloadHash,
    boolean checksRefunds,
    boolean canRewind,
    long voidUntil) {
  /**
   * Returns the waiting payouts that the remote chain has caused. They include refunds that wait
   * because the escrow was too low to pay them. Those become payable when the cancellation of
   * another payout refills the escrow.
   */
  public List<Payout> waitingFrom(RsmId remote) {
    return Stream.concat(
            delayedPayouts.keySet().stream().filter(payout -> payout.remote() == remote.value()),
            openItems.stream()
                .filter(OpenItem.UnfundedRefund.class::isInstance)
                .map(item -> ((OpenItem.UnfundedRefund) item).payout()))
        .toList();
  }

  /** Returns the id by which this bridge knows the refund of a transfer that it sent. */
  public Hash32 refundId(long index, Bytes payload) {
    return refundId(index, payloadHash.digest(payload));
  }

  /**
   * Returns the id of a transfer's refund: the hash of the transfer's index and its payload's
   * digest, as in {@code SystemPayload.refundOf}. A TokenBridge matches a receipt with a transfer
   * by this id.
   */
  public static Hash32 refundId(long index, Hash32 payloadDigest) {
    byte[] words = new byte[2 * Hash32.HASH_BYTES];
    ByteBuffer.wrap(words).putLong(Hash32.HASH_BYTES - Long.BYTES, index);
    payloadDigest.copyTo(words, Hash32.HASH_BYTES);
    return KeccakAccumulator.keccak(words);
  }

  /** What a token's issuer has visibly done to the tokens that the TokenBridge holds. */
  public enum IssuerAction {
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
   * @param balanceFailure why the token does not report that balance, which is then zero
   * @param warnings the issuer's powers over the escrow
   */
  public record Escrow(
      Optional<String> asset,
      BigInteger amount,
      BigInteger forOthers,
      BigInteger balance,
      Optional<String> balanceFailure,
      Optional<RateLimit> limit,
      Optional<IssuerAction> issuerAction,
      List<String> warnings) {}

  /**
   * A wrapped token.
   *
   * @param decimals the decimals that it assumes for its original
   * @param controllers the roles that can change holders' balances; there must be none
   */
  public record Supply(
      BridgeAddress address,
      Optional<String> asset,
      String symbol,
      int decimals,
      BigInteger amount,
      Optional<RateLimit> limit,
      List<String> controllers) {}
}
