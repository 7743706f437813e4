package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.EscrowCover.Basis;
import dev.mallard.guide.EscrowCover.Comparison;
import dev.mallard.guide.EscrowCover.Holding;
import dev.mallard.guide.EscrowCover.RateSource;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * Computes how much stake the remote validators would lose by forging a payout from a chain's
 * escrow, and compares it with the escrow. It calls only view functions.
 */
public final class EscrowCoverReader {
  /** The owner that version 1 registries report for a slashed key. */
  private static final String TOMBSTONE = "0x" + "f".repeat(40);

  private static final MathContext RATE_DIGITS = new MathContext(6);

  private final DeployedChain local;
  private final DeployedChain remote;

  private record Slashable(Basis basis, Optional<BigInteger> stake) {
    static Slashable nothing(Basis basis) {
      return new Slashable(basis, Optional.of(BigInteger.ZERO));
    }
  }

  /**
   * Creates a reader for one direction of a connection.
   *
   * @param local the chain that holds the escrow
   */
  public EscrowCoverReader(DeployedChain local, DeployedChain remote) {
    this.local = local;
    this.remote = remote;
  }

  /**
   * Returns the escrow that is held for a remote chain whose chain file is missing. The remote
   * stake that can be slashed is reported as zero if that chain is a ledger, and as unknown
   * otherwise.
   */
  public static EscrowCover withoutFile(DeployedChain local, RsmId remote, List<Holding> escrow)
      throws IOException {
    BigInteger number = BigInteger.valueOf(remote.value());
    String inbox = callView(local.outbox().inboxAt(number));
    // An Algorand Inbox can have a ledger's address, but a ledger has no Outbox.
    Slashable slashable =
        isSame(inbox, remote.asAddress().toHex())
                && local.outboxAt(number).equals(BridgeAddress.ZERO)
            ? Slashable.nothing(Basis.LEDGER)
            : new Slashable(Basis.UNKNOWN, Optional.empty());
    return new EscrowCover(
        local.id(), remote, escrow, slashable.basis(), slashable.stake(), Optional.empty());
  }

  /**
   * Reads the slashable stake, and compares the escrowed native tokens with it. Other tokens are
   * not valued. The comparison is omitted unless the stake is bonded in the remote StakeRegistry
   * and a rate is known.
   *
   * @param givenRate the value of one local native token in remote native tokens; if empty, it is
   *     derived from the message prices
   */
  public EscrowCover read(List<Holding> escrow, Optional<BigDecimal> givenRate) throws IOException {
    Slashable slashable = slashable();
    Optional<Holding> nativeToken =
        escrow.stream().filter(held -> held.address().equals(BridgeAddress.ZERO)).findFirst();
    Optional<Comparison> comparison = Optional.empty();
    if (slashable.basis() == Basis.BONDS && nativeToken.isPresent()) {
      RateSource source = givenRate.isPresent() ? RateSource.GIVEN : RateSource.MESSAGE_PRICES;
      comparison =
          (givenRate.isPresent() ? givenRate : rateOfPrices())
              .map(rate ->
                  compare(
                      nativeToken.get().amount(), rate, source, slashable.stake().orElseThrow()));
    }
    return new EscrowCover(
        local.id(), remote.id(), escrow, slashable.basis(), slashable.stake(), comparison);
  }

  private static Comparison compare(
      BigInteger escrow, BigDecimal rate, RateSource source, BigInteger stake) {
    BigInteger value =
        new BigDecimal(escrow).multiply(rate).setScale(0, RoundingMode.CEILING).toBigInteger();
    String shown = rate.round(RATE_DIGITS).stripTrailingZeros().toPlainString();
    return new Comparison(new BigDecimal(shown), source, value, value.compareTo(stake) <= 0);
  }

  /**
   * Derives the value of one local native token in remote native tokens from the two Outboxes'
   * message prices, which are meant to be of equal value. Each price is taken from the centre of
   * the Outbox's range of allowed prices, so that a temporary price change has no effect. Returns
   * empty if a price is not set.
   */
  private Optional<BigDecimal> rateOfPrices() throws IOException {
    BigInteger localPrice = callView(local.outbox().priceBounds(remote.number())).component2();
    BigInteger remotePrice = callView(remote.outbox().priceBounds(local.number())).component2();
    return localPrice.signum() == 0 || remotePrice.signum() == 0
        ? Optional.empty()
        : Optional.of(new BigDecimal(remotePrice).divide(new BigDecimal(localPrice), RATE_DIGITS));
  }

  /**
   * Returns the least stake that a forgery would put at risk. Forgers need a quorum of the
   * validator set that the Inbox trusts, which may be of an earlier epoch.
   */
  private Slashable slashable() throws IOException {
    BigInteger epoch = callView(local.inbox().stream(remote.number())).component3();
    BigInteger end = callView(local.inbox().tableEnd(remote.number()));
    if (epoch.signum() == 0 || ChainTime.newest(local.chain()).compareTo(end) > 0) {
      return new Slashable(Basis.NO_TRUSTED_SET, Optional.empty());
    }
    StakeRegistry registry = remote.registry();
    if (isNonZero(callView(registry.stakeModule()))) {
      return Slashable.nothing(Basis.STAKING_MODULE);
    }
    var trusted = callView(local.inbox().stakeTable(remote.number(), epoch));
    BigInteger current = callView(registry.epoch());
    List<StakeRegistry.Validator> set =
        epoch.compareTo(current) > 0 ? List.of() : callView(registry.table(epoch)).component1();
    if (!set.stream().map(member -> member.bridgeKey).toList().equals(trusted.component1())
        || !set.stream().map(element -> element.stake).toList().equals(trusted.component2())) {
      return Slashable.nothing(Basis.FOREIGN_SET);
    }
    if (!isNonZero(callView(remote.outbox().inboxAt(local.number())))) {
      return Slashable.nothing(Basis.NOT_REPORTABLE);
    }
    BigInteger total = trusted.component2().stream().reduce(BigInteger.ZERO, BigInteger::add);
    BigInteger quorum = total.subtract(trusted.component3());
    BigInteger left = quorum.subtract(slashed(set, epoch.equals(current)));
    return new Slashable(Basis.BONDS, Optional.of(left.max(BigInteger.ZERO)));
  }

  /**
   * Returns the stake in a validator set that is already slashed. Slashed keys still count towards
   * a quorum of their set, but have nothing left to lose.
   */
  private BigInteger slashed(List<StakeRegistry.Validator> set, boolean isCurrent)
      throws IOException {
    StakeRegistry registry = remote.registry();
    boolean hasViews = remote.version().has(STAKE_LIMITS);
    if (hasViews && isCurrent) {
      return callView(registry.slashed());
    }
    BigInteger slashed = BigInteger.ZERO;
    for (StakeRegistry.Validator validator : set) {
      if (hasViews
          ? callView(registry.isSlashed(validator.bridgeKey))
          : isSame(callView(registry.ownerOf(validator.bridgeKey)), TOMBSTONE)) {
        slashed = slashed.add(validator.stake);
      }
    }
    return slashed;
  }
}
