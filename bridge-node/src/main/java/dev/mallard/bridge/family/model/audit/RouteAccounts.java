package dev.mallard.bridge.family.model.audit;

import dev.mallard.bridge.family.model.route.HeldPayout;
import dev.mallard.bridge.family.model.route.RouteCustody;
import dev.mallard.bridge.family.model.route.RouteLink;
import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.bridge.family.model.route.RouteTransfer;
import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.bridge.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A listed route's contract at one block, and its history with the other chain of a connection.
 * Amounts are in this chain's unit.
 *
 * @param limit on the payouts that the other chain causes; empty for a capacity of zero
 * @param holding empty unless the contract is a lock or a reserve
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
    Map<Hash32, Long> rejections) {

  /**
   * The tokens of a lock or a reserve, for all of its chains.
   *
   * @param owed what the contract has taken, less what it has paid
   * @param waiting the total of its waiting payouts and refunds
   */
  public record Holding(BigInteger balance, BigInteger owed, BigInteger waiting) {
    public BigInteger shortfall() {
      return owed.subtract(balance).max(BigInteger.ZERO);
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
      Optional<HeldPayout> waiting) {}
}
