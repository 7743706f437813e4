package dev.mallard.operations.family.model.audit;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a listed token route's contract at one block, and its history with the other chain
 * of a connection. Amounts are in this chain's unit.
 *
 * @param limit the rate limit on the payouts that the other chain causes; empty for a capacity of
 *     zero
 * @param holding empty unless the contract locks the token, or pays from a reserve of the native
 *     token
 * @param sent the transfers to the other chain, by their index
 * @param payments the payouts and refunds that the other chain has caused, the paid ones first
 * @param rejections for the key of each rejected transfer, the newest message that reports it
 */
public record RouteAccounts(
    BridgeAddress address,
    RouteCustody custody,
    TokenMetadata token,
    RouteRoles roles,
    Map<RsmId, RouteLink> links,
    Optional<LimitBucket> limit,
    Optional<Holding> holding,
    Map<Long, Sent> sent,
    List<Payment> payments,
    Map<Hash32, Long> rejections,
    Omitted omitted) {

  /**
   * Returns a copy with another list of payouts and refunds, the total amount of those that still
   * wait, and another account of the records that the audit has left out.
   */
  public RouteAccounts with(List<Payment> all, BigInteger waiting, Omitted left) {
    return new RouteAccounts(
        address,
        custody,
        token,
        roles,
        links,
        limit,
        holding.map(
            held -> new Holding(held.balance(), held.balanceFailure(), held.owed(), waiting)),
        sent,
        all,
        rejections,
        left);
  }

  /**
   * For each kind of record, the highest index of a transfer whose record was dropped to bound the
   * audit's memory or time; zero if none was.
   *
   * @param count the number of dropped records, which includes those with a forged index of zero
   */
  public record Omitted(long count, long sent, long paid, long refunded, long rejected) {
    public static final Omitted NONE = new Omitted(0, 0, 0, 0, 0);

    public Omitted withSent(long index) {
      return new Omitted(count + 1, Math.max(sent, index), paid, refunded, rejected);
    }

    public Omitted withPayment(long index, boolean isRefund) {
      return isRefund
          ? new Omitted(count + 1, sent, paid, Math.max(refunded, index), rejected)
          : new Omitted(count + 1, sent, Math.max(paid, index), refunded, rejected);
    }

    public Omitted withRejected(long index) {
      return new Omitted(count + 1, sent, paid, refunded, Math.max(rejected, index));
    }
  }

  /**
   * The funds of a route's contract that locks its token, or pays from a reserve of the native
   * token. The amounts cover all of its remote chains.
   *
   * @param balance empty if the token does not report it, and {@code balanceFailure} then says why
   * @param owed what the contract has taken, less what it has paid
   * @param waiting the total of those waiting payouts and refunds that were read
   */
  public record Holding(
      Optional<BigInteger> balance,
      Optional<String> balanceFailure,
      BigInteger owed,
      BigInteger waiting) {
    /**
     * Returns by how much the contract's balance is below what it owes; zero if the balance is
     * unknown.
     */
    public BigInteger shortfall() {
      return owed.subtract(balance.orElse(owed)).max(BigInteger.ZERO);
    }

    /** Returns whether the contract owes tokens, and its balance is unknown. */
    public boolean hasUnverifiedBalance() {
      return balance.isEmpty() && owed.signum() > 0;
    }
  }

  /**
   * A transfer that the contract has sent.
   *
   * @param key identifies the transfer in both contracts' records
   * @param peer the contract to which it was sent
   */
  public record Sent(RouteTransfer transfer, Hash32 key, BridgeAddress peer) {}

  /**
   * A payout or a refund that was not cancelled.
   *
   * @param index the transfer's index
   * @param waiting empty once it is paid
   */
  public record Payment(
      long index,
      boolean isRefund,
      BridgeAddress recipient,
      BigInteger amount,
      Optional<Payout> waiting) {}
}
