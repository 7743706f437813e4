package dev.mallard.operations.flow.escrow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeDirectory.Asset;
import dev.mallard.operations.family.model.guide.BridgeDirectory.ChainAddress;
import dev.mallard.operations.family.model.guide.BridgeDirectory.Token;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.PriceBasis;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests a connection between native tokens of 6 and 18 decimals, where one is worth ten of the
 * other.
 */
final class EscrowListTest {
  private static final RsmId SMALL = new RsmId(6);
  private static final RsmId LARGE = new RsmId(18);
  private static final ChainAddress HOME = new ChainAddress(SMALL, BridgeAddress.ZERO);
  private static final ChainAddress OTHER = new ChainAddress(LARGE, BridgeAddress.ZERO);
  private static final List<Asset> ASSETS = List.of(new Asset(SMALL, "0", 6));

  /**
   * A fake chain that has 20 native tokens in escrow. A certificate needs a stake of 3 tokens, of
   * which 1 is already slashed. The chain's id also serves as its native token's number of
   * decimals.
   */
  record Chain(RsmId id) {
    public FamilyTraits traits() {
      return FakePorts.family(new Currency("T", (int) id.value()), TokenRules.EVM);
    }

    public Instant time() {
      return Instant.EPOCH;
    }

    public BigInteger epoch() {
      return BigInteger.ONE;
    }

    public Optional<TrustedSet> trustedSet(RsmId remote) {
      return Optional.of(TrustedSet.of(epoch(), BigInteger.TEN, table(remote)));
    }

    public Optional<BigInteger> bondMin() {
      return Optional.of(BigInteger.ONE);
    }

    public Optional<NamedTable> validatorSet(BigInteger epoch) {
      return Optional.of(new NamedTable(table(id), 10));
    }

    public BigInteger slashed(TrustedSet set) {
      return units(1, id);
    }

    public Optional<Opening> opening(RsmId remote) {
      return Optional.of(new Opening(epoch(), remote.asAddress(), remote.asAddress()));
    }

    public PriceBasis priceBasis(RsmId remote) {
      return new PriceBasis(
          true, id.equals(SMALL) ? BigInteger.TEN : BigInteger.ONE, FeeShare.MOST);
    }

    public List<BigInteger> destinations() {
      return List.of(BigInteger.valueOf((id.equals(SMALL) ? LARGE : SMALL).value()));
    }

    public BigInteger escrowed(BridgeAddress token, RsmId remote) {
      return units(20, id);
    }
  }

  private static Deployment chain(RsmId id) {
    return FakePorts.of(Deployment.class, () -> {}, new Chain(id));
  }

  private static StakeTable table(RsmId id) {
    Stake one = new Stake(units(1, id));
    return new StakeTable(
        id,
        new Epoch(1),
        List.of(new Validator(0, id.asAddress(), new Stake(units(4, id)))),
        new FaultModel(one, one));
  }

  private static BigInteger units(long whole, RsmId chain) {
    return BigInteger.valueOf(whole).multiply(BigInteger.TEN.pow((int) chain.value()));
  }

  @Test
  void escrowAndStakeAreComparedInOneUnit() {
    List<Token> tokens =
        List.of(
            new Token("A", "A", 6, HOME, List.of(), ASSETS),
            new Token("E", "E", 18, OTHER, List.of(OTHER)));
    List<EscrowCover> covers =
        new EscrowList(
                List.of(chain(SMALL), chain(LARGE)),
                new BridgeDirectory(List.of(), tokens, true, Map.of()))
            .read()
            .connections();

    assertEquals(
        List.of(
            new EscrowCover.Holding(
                BridgeAddress.ZERO, "A", 6, units(20, SMALL), Optional.of("0"))),
        covers.getFirst().escrow());
    covers.forEach(cover -> assertEquals(Optional.of(units(2, LARGE)), cover.slashableStake()));
    var comparisons = covers.stream().map(cover -> cover.comparison().orElseThrow()).toList();
    assertEquals(
        List.of(units(2, LARGE), units(200, LARGE)),
        comparisons.stream().map(EscrowCover.Comparison::escrowValue).toList());
    assertEquals(
        List.of(true, false), comparisons.stream().map(EscrowCover.Comparison::isCovered).toList());
  }
}
