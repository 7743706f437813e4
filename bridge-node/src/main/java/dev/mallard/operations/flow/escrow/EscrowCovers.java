package dev.mallard.operations.flow.escrow;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.EscrowCover.Basis;
import dev.mallard.operations.family.model.guide.EscrowCover.Comparison;
import dev.mallard.operations.family.model.guide.EscrowCover.Holding;
import dev.mallard.operations.family.model.guide.EscrowCover.RateSource;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/**
 * Computes how much stake the remote validators would lose by forging a payout from a chain's
 * escrow, and compares it with the escrow. Both are given in 10^-18 native tokens.
 *
 * @param local the chain that holds the escrow
 */
public record EscrowCovers(Deployment local, Deployment remote) {
  private static final MathContext RATE_DIGITS = new MathContext(6);

  private record Slashable(Basis basis, Optional<BigInteger> stake) {
    static Slashable nothing(Basis basis) {
      return new Slashable(basis, Optional.of(BigInteger.ZERO));
    }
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
                      wei(local, nativeToken.get().amount()),
                      rate,
                      source,
                      slashable.stake().orElseThrow()));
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
    BigInteger localPrice = local.outbox().priceBasis(remote.id()).centreWei();
    BigInteger remotePrice = remote.outbox().priceBasis(local.id()).centreWei();
    return localPrice.signum() == 0 || remotePrice.signum() == 0
        ? Optional.empty()
        : Optional.of(new BigDecimal(remotePrice).divide(new BigDecimal(localPrice), RATE_DIGITS));
  }

  /**
   * Returns the least stake that a forgery would put at risk. Forgers need a quorum of the
   * validator set that the Inbox trusts, which may be of an earlier epoch.
   */
  private Slashable slashable() throws IOException {
    TrustedSet trusted = local.inbox().trustedSet(remote.id()).orElse(null);
    if (trusted == null || trusted.isExpiredAt(local.time())) {
      return new Slashable(Basis.NO_TRUSTED_SET, Optional.empty());
    }
    RegistryPort registry = remote.registry();
    if (registry.bondMin().isEmpty()) {
      return Slashable.nothing(Basis.STAKING_MODULE);
    }

    Optional<NamedTable> genuine = registry.validatorSet(trusted.epoch());
    if (genuine.isEmpty()) {
      return trusted.epoch().compareTo(registry.epoch()) > 0
          ? Slashable.nothing(Basis.FOREIGN_SET)
          : new Slashable(Basis.UNKNOWN, Optional.empty());
    }
    if (!ValidatorSet.of(genuine.get().table()).members().equals(trusted.validators().members())) {
      return Slashable.nothing(Basis.FOREIGN_SET);
    }
    // The forging validators can be slashed only by a report to their own chain, which is possible
    // only if that chain's Outbox knows this chain's Inbox.
    if (remote
        .outbox()
        .opening(local.id())
        .map(Opening::remoteInbox)
        .orElse(BridgeAddress.ZERO)
        .equals(BridgeAddress.ZERO)) {
      return Slashable.nothing(Basis.NOT_REPORTABLE);
    }
    // Keys that were already slashed still count towards the stake that a certificate of their
    // validator set needs, but have nothing left to lose.
    BigInteger left = trusted.validators().quorum().subtract(registry.slashed(trusted));
    return new Slashable(Basis.BONDS, Optional.of(wei(remote, left.max(BigInteger.ZERO))));
  }

  private static BigInteger wei(Deployment chain, BigInteger units) {
    return units.multiply(
        BigInteger.TEN.pow(
            Amounts.NATIVE_DECIMALS - chain.family().traits().currency().decimals()));
  }
}
