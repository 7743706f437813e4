package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.token.EvmTokenView;
import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.register.LimitChoice;
import dev.mallard.family.register.PermanentEffects;
import dev.mallard.family.register.Rate;
import dev.mallard.family.register.TokenAdmin;
import dev.mallard.family.register.Wrapping;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.family.token.TokenView;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Builds the administrator's calls to an EVM chain's TokenBridge. */
public record EvmTokenAdmin(WritableChain chain) implements TokenAdmin {
  static final long CALL_GAS = 100_000;
  private static final long WRAP_GAS = 900_000;
  private static final long BIND_GAS = 60_000;

  @Override
  public TokenView view() {
    return new EvmTokenView(chain);
  }

  @Override
  public boolean exists(BridgeAddress token) throws IOException {
    return chain.chain().hasCode(token.toHex());
  }

  @Override
  public TokenAdmin.Supply supply(BridgeAddress token) throws IOException {
    Bytes response = Erc20Metadata.callRaw(chain.chain(), token, chain.token(token).totalSupply());
    return response.size() < Hash32.HASH_BYTES
        ? TokenAdmin.Supply.UNKNOWN
        : new TokenAdmin.Supply(
            response.slice(0, Hash32.HASH_BYTES).toUnsignedBigInteger(), Optional.empty());
  }

  @Override
  public BigInteger stake() throws IOException {
    StakeRegistry registry = chain.registry();
    BigInteger epoch = callView(registry.epoch());
    List<StakeRegistry.Validator> set =
        epoch.signum() == 0 ? List.of() : ContractState.tableOf(registry, epoch).validators();
    return set.stream().map(validator -> validator.stake).reduce(BigInteger.ZERO, BigInteger::add);
  }

  @Override
  public Plan planPeer(TokenView remote, String description) {
    var call = chain.bridge().bindPeer(number(remote.id()), remote.bridge().toHex());
    return chain.plan(
        List.of(
            new Step(
                    description,
                    BIND_GAS,
                    () -> view().peer(remote.id()).isPresent(),
                    chain.transaction(chain.bridge(), call))
                .permanent(PermanentEffects.PEER)));
  }

  @Override
  public Plan join(List<Plan> plans) {
    return chain.plan(plans.stream().flatMap(plan -> plan.steps().stream()).toList());
  }

  @Override
  public boolean needsPeer() {
    return false;
  }

  @Override
  public Wrapping wrapping(TokenMetadata original, TokenAdmin.Supply supply) {
    return Wrapping.exact(original);
  }

  @Override
  public Change registerWrapped(TokenId token, Wrapping wrapping, String description) {
    TokenMetadata metadata = wrapping.metadata();
    BigInteger origin = number(token.chain());
    BigInteger decimals = BigInteger.valueOf(metadata.decimals().orElseThrow());
    return new AdminChange(
            chain,
            chain
                .bridge()
                .registerWrapped(
                    origin, token.address().toHex(), metadata.name(), metadata.symbol(), decimals),
            description,
            WRAP_GAS,
            () -> chain.wrapped(origin, token.address()).isPresent())
        .permanent(PermanentEffects.WRAPPED_TOKEN);
  }

  @Override
  public Change allowDeposits(BridgeAddress token, RsmId remote, String description) {
    return new AdminChange(
            chain,
            chain.bridge().registerHome(token.toHex()),
            description,
            CALL_GAS,
            () -> view().isRegistered(token, remote))
        .permanent(PermanentEffects.DEPOSITS);
  }

  @Override
  public boolean canStore(Rate rate) {
    return rate.capacity().max(rate.perSecond()).bitLength() <= LimitChoice.BITS_MAX;
  }

  @Override
  public Change setLimit(LocalToken token, RsmId from, Rate rate, String description) {
    AdminChange change =
        new AdminChange(
            chain,
            chain
                .bridge()
                .setLimit(token.address().toHex(), number(from), rate.capacity(), rate.perSecond()),
            description,
            CALL_GAS,
            () -> rate.matches(view().limit(token.address(), from)));
    return rate.isNone() ? change.permanent(PermanentEffects.LIMIT_REMOVAL) : change;
  }

  @Override
  public TokenAdmin.FirstLimit firstLimit(
      TokenId token, RsmId from, Wrapping form, Change registration) throws IOException {
    return new EvmFirstLimit(chain, token, number(from), (AdminChange) registration);
  }

  @Override
  public Optional<Change> provideSlots(RsmId from, long free) {
    return Optional.empty();
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }
}
