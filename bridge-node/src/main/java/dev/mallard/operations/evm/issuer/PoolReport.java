package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.GasPoolReader;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.evm.route.GasPoolContract;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state of one gas pool, in the form of {@code mallard gas-pool status --json}. All amounts are
 * in its chain's wei.
 *
 * @param available the funds that purchases can take and the sponsor can withdraw
 * @param held the prices of purchases whose outcome is unknown
 * @param problems the reasons for which this pool refuses purchases, or cannot pay those of a peer
 * @param unverified the checks that could not be decided, with their reasons
 */
public record PoolReport(
    RsmId chain,
    BridgeAddress address,
    BridgeAddress sponsor,
    boolean paused,
    BigInteger available,
    BigInteger held,
    List<Link> links,
    List<String> problems,
    List<String> unverified,
    List<String> warnings) {
  /**
   * The pool's connection to its counterpart on one other chain.
   *
   * @param payoutsLeft how much this pool may still pay today for purchases made on that chain
   * @param refundsLeft how much may still be refunded today for purchases of that chain's token
   * @param offer the price of that chain's token, if it is sold here
   * @param arrivalGas the gas limit with which a purchase is executed on that chain
   */
  public record Link(
      RsmId chain,
      BridgeAddress peer,
      BigInteger purchaseMax,
      BigInteger dailyMax,
      BigInteger payoutsLeft,
      BigInteger refundsLeft,
      Optional<PoolEnd.Offer> offer,
      long arrivalGas) {}

  /** Reads a pool, and checks it against its peers. */
  public static PoolReport read(KnownChains chains, PoolEnd pool) throws IOException {
    return read(chains, pool, _ -> true);
  }

  /**
   * Reads a gas pool, and checks it against its counterparts on only those chains that {@code
   * isMeant} accepts.
   */
  static PoolReport read(KnownChains chains, PoolEnd pool, Predicate<RsmId> isMeant)
      throws IOException {
    List<Finding> findings = new ArrayList<>();

    Creation.check(pool, findings)
        .filter(creation -> !creation.firstOwner().equals(pool.sponsor()))
        .ifPresent(creation ->
            findings.add(
                AuditCode.OWNER_CHANGED.warning(
                    creation.describeHandOver("the pool " + pool.label(), "sponsor"))));
    GasPoolReader reader = new GasPoolReader(pool.address());
    List<Link> links = new ArrayList<>();
    for (Map.Entry<RsmId, BridgeAddress> peer : pool.peers().entrySet()) {
      RsmId remote = peer.getKey();
      if (!isMeant.test(remote)) {
        continue;
      }
      PoolEnd.Caps caps = pool.caps(remote);
      links.add(
          new Link(
              remote,
              peer.getValue(),
              caps.purchaseMax(),
              caps.dailyMax(),
              pool.chain().read(reader.leftToday(PoolEnd.number(remote), false)),
              pool.chain().read(reader.leftToday(PoolEnd.number(remote), true)),
              pool.offer(remote),
              pool.arrivalGas(remote)));
      if (!chains.has(remote)) {
        findings.add(
            AuditCode.LINK_UNCHECKED.unverified(
                "the linked pool on chain " + remote + " was not verified:",
                "give that chain's file"));
        continue;
      }
      try {
        PoolEnd other = verifiedPeer(chains, pool, remote, peer.getValue());
        checkSale(chains, pool, other, findings);
        checkPayouts(pool, other, findings);
        chains
            .forgerySign(
                pool.id(), remote, why -> findings.add(AuditCode.STREAM_UNCHECKED.unverified(why)))
            .map(AuditCode.STREAM_DIVERGED::error)
            .ifPresent(findings::add);
      } catch (Refusal wrong) {
        findings.add(AuditCode.LINK.error(String.valueOf(wrong.getMessage())));
      } catch (IOException failure) {
        findings.add(AuditCode.UNREADABLE.unverified(RouteSearch.describeFailure(remote, failure)));
      }
    }
    if (links.isEmpty()) {
      findings.add(
          AuditCode.LINK.error(
              "the pool " + pool.label() + " is not linked with any chain:",
              "its sponsor runs `mallard gas-pool deploy`"));
    }
    boolean isPaused = pool.isPaused();
    if (isPaused) {
      findings.add(AuditCode.PAUSED.warning("the pool " + pool.label() + " is paused"));
    }
    return new PoolReport(
        pool.id(),
        pool.address(),
        pool.sponsor(),
        isPaused,
        pool.available(),
        pool.chain().read(reader.held()),
        links,
        Finding.sentences(findings, Severity.ERROR),
        Finding.sentences(findings, Severity.UNVERIFIED),
        Finding.sentences(findings, Severity.WARNING));
  }

  /**
   * Returns a pool's peer on another chain.
   *
   * @throws Refusal unless the peer is genuine, names this pool, and the chains are connected
   */
  public static PoolEnd verifiedPeer(
      KnownChains chains, PoolEnd pool, RsmId remote, BridgeAddress address) throws IOException {
    PoolEnd peer =
        PoolEnd.read(chains.open(remote), address)
            .orElseThrow(
                () -> new Refusal("the linked " + PoolEnd.describeForeign(remote, address)));
    if (!peer.peer(pool.id()).equals(Optional.of(pool.address()))) {
      throw new Refusal("the pool " + peer.label() + " is not linked with " + pool.label());
    }
    if (!chains.verifyConnection(pool.id(), remote)) {
      throw new Refusal(
          chainLabel(pool.id()) + " and " + chainLabel(remote) + " are not connected");
    }
    return peer;
  }

  private static void checkSale(
      KnownChains chains, PoolEnd pool, PoolEnd peer, List<Finding> findings) throws IOException {
    Optional<PoolEnd.Offer> offer = pool.offer(peer.id());
    if (offer.isEmpty()) {
      return;
    }
    String sale = describeSale(pool, peer);
    chains
        .expiredSet(peer.id(), pool.id())
        .map(AuditCode.SET_EXPIRED::error)
        .ifPresent(findings::add);
    if (offer.get().expiresAt().isBefore(pool.now())) {
      findings.add(
          AuditCode.POOL_RATE.error(
              "the rate of " + sale + " expired at " + offer.get().expiresAt() + ":",
              "see `mallard gas-pool rate`"));
    }
    PoolEnd.Caps payouts = peer.caps(pool.id());
    PoolEnd.Caps prices = pool.caps(peer.id());
    BigInteger largest = PoolSetup.price(payouts.purchaseMax(), offer.get().rate());
    BigInteger room = new GasPoolContract(pool.chain(), pool.address()).refundRoom(peer.id());
    if (room.compareTo(largest.min(prices.purchaseMax())) < 0) {
      findings.add(
          AuditCode.POOL_CAP.warning(
              ("the pool "
                      + pool.label()
                      + " could refund only "
                      + pool.chain().currency().exact(room))
                  + (" more today, so " + sale + " offers nothing at a higher price")));
    }
    if (prices.isZero()) {
      findings.add(zeroCap(pool, peer, sale));
    } else if (largest.compareTo(prices.purchaseMax()) > 0) {
      findings.add(
          AuditCode.POOL_CAP.warning(
              ("the largest purchase of " + sale + " costs more than the cap of ")
                  + (pool.chain().currency().exact(prices.purchaseMax())
                      + " on "
                      + chainLabel(pool.id())
                      + ":"),
              "see `mallard gas-pool caps`"));
    }
    PurchaseGas gas = PurchaseGas.read(pool, peer.chain());
    if (gas.isShort()) {
      long neededNow =
          MessageGas.needs(peer.chain().chain().stateGas()).arrivalGas(Carrier.Kind.GAS_POOL);
      Severity severity = gas.given() < neededNow ? Severity.ERROR : Severity.WARNING;
      findings.add(AuditCode.ARRIVAL_GAS.finding(severity, gas.describeShortfall(), ""));
    }
    if (!peer.sponsor().equals(pool.sponsor())) {
      findings.add(
          AuditCode.POOL_SPONSORS.warning("the two pools of " + sale + " have different sponsors"));
    }
  }

  /** Checks that a pool can pay the purchases that its peer sells. */
  private static void checkPayouts(PoolEnd pool, PoolEnd seller, List<Finding> findings)
      throws IOException {
    if (seller.offer(pool.id()).isEmpty()) {
      return;
    }
    String sale = describeSale(seller, pool);
    PoolEnd.Caps payouts = pool.caps(seller.id());
    if (payouts.isZero()) {
      findings.add(zeroCap(pool, seller, sale));
    }
    BigInteger funds = pool.available();
    if (funds.compareTo(payouts.purchaseMax()) < 0) {
      boolean isEmpty = funds.signum() == 0;
      findings.add(
          AuditCode.LOW_FUNDS.finding(
              isEmpty ? Severity.ERROR : Severity.WARNING,
              ("the pool " + pool.label() + (isEmpty ? " is empty, and" : ""))
                  + (" cannot pay the largest purchase of " + sale + ":"),
              ("run `mallard gas-pool fund --at " + pool.id())
                  + (" --pool " + pool.address().toHex() + " --amount N`")));
    }
  }

  private static String describeSale(PoolEnd seller, PoolEnd payer) {
    return "the sale from " + chainLabel(seller.id()) + " to " + chainLabel(payer.id());
  }

  private static Finding zeroCap(PoolEnd pool, PoolEnd peer, String sale) {
    return AuditCode.POOL_CAP.error(
        "the pool " + pool.label() + " has a cap of zero for " + sale + ":",
        ("its sponsor runs `mallard gas-pool caps --at " + pool.id() + " --with " + peer.id())
            + " --purchase-max N --daily-max N`");
  }
}
