package dev.mallard.operations.evm.port;

import static dev.mallard.operations.evm.port.EvmDeployment.number;

import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.AdminChange;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.EvmFirstLimit;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.route.RouteRefunds;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.RefusedPayout;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans calls of the TokenBridge of an EVM chain. */
record EvmTokenPlanner(WritableChain chain) implements TokenPlanner {
  private static final long WRAP_GAS = 900_000;

  @Override
  public Plan bindPeer(RsmId remote, BridgeAddress bridge, long arrivalGas, String description) {
    var call = chain.bridgeCall(contract -> contract.bindPeer(number(remote), bridge.toHex()));
    Plan binding =
        chain.plan(
            List.of(
                new Step(
                        description,
                        () -> !chain.peer(EvmDeployment.number(remote)).equals(BridgeAddress.ZERO),
                        chain.transaction(call))
                    .permanent(PermanentEffects.PEER)));
    return arrivalGas <= Carrier.Kind.TOKEN_BRIDGE.gasMin()
        ? binding
        : setArrivalGas(remote, ArrivalTarget.atLeast(arrivalGas)).call().asAdmin().and(binding);
  }

  @Override
  public Change setArrivalGas(RsmId destination, ArrivalTarget target) {
    BigInteger remote = number(destination);
    return new AdminChange(
        chain,
        chain.bridgeCall(bridge -> bridge.setArrivalGas(remote, BigInteger.valueOf(target.gas()))),
        target.describe(destination),
        () -> target.isMetBy(chain.read(chain.bridgeReader().arrivalGas(remote))));
  }

  @Override
  public Change registerWrapped(TokenId token, Wrapping wrapping, String description) {
    TokenMetadata metadata = wrapping.metadata();
    BigInteger origin = number(token.chain());
    BigInteger decimals = BigInteger.valueOf(metadata.decimals().orElseThrow());
    return new AdminChange(
            chain,
            chain.bridgeCall(bridge ->
                bridge.registerWrapped(
                    origin, token.address().toHex(), metadata.name(), metadata.symbol(), decimals)),
            description,
            () -> chain.wrapped(origin, token.address()).isPresent())
        .usually(WRAP_GAS)
        .permanent(PermanentEffects.WRAPPED_TOKEN);
  }

  @Override
  public Change allowDeposits(BridgeAddress token, RsmId remote, String description) {
    return new AdminChange(
            chain,
            chain.bridgeCall(bridge -> bridge.registerHome(token.toHex())),
            description,
            () -> chain.read(chain.bridgeReader().isHome(token)))
        .permanent(PermanentEffects.DEPOSITS);
  }

  @Override
  public Change setLimit(LocalToken token, RsmId from, Rate rate, String description) {
    AdminChange change =
        new AdminChange(
            chain,
            chain.bridgeCall(bridge ->
                bridge.setLimit(
                    token.address().toHex(), number(from), rate.capacity(), rate.perSecond())),
            description,
            () -> rate.matches(chain.limit(token.address(), EvmDeployment.number(from))));
    return rate.isNone() ? change.permanent(PermanentEffects.LIMIT_REMOVAL) : change;
  }

  @Override
  public Change setFirstLimit(
      TokenId token, RsmId from, Wrapping form, Change registration, Rate rate, String description)
      throws IOException {
    return new EvmFirstLimit(chain, token, number(from))
        .set(chain, registration, rate, description);
  }

  @Override
  public Plan optIn(BridgeAddress token) throws IOException {
    return chain.plan(List.of());
  }

  @Override
  public Optional<String> releaseObstacle(Payout payout, Optional<String> to) throws IOException {
    return chain.wallet().isReadOnly()
        ? Optional.of(ClaimText.missingAccount(chain.file().label()))
        : new DelayedPayouts(chain, payout.route())
            .obstacle(payout, chain.wallet().address(), to.map(BridgeAddress::fromHex));
  }

  @Override
  public Plan release(List<Payout> payouts, Optional<String> to) throws IOException {
    return planRelease(payouts, to, /* isSelected= */ true);
  }

  @Override
  public Optional<String> costObstacle(Payout payout) throws IOException {
    return new DelayedPayouts(chain, payout.route()).costObstacle(payout, chain.wallet().address());
  }

  @Override
  public Plan releaseUnselected(List<Payout> payouts) throws IOException {
    return planRelease(payouts, Optional.empty(), /* isSelected= */ false);
  }

  private Plan planRelease(List<Payout> payouts, Optional<String> to, boolean isSelected)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Optional<BridgeAddress> route : payouts.stream().map(Payout::route).distinct().toList()) {
      List<Payout> held = payouts.stream().filter(payout -> payout.route().equals(route)).toList();
      steps.addAll(
          new DelayedPayouts(chain, route)
              .planRelease(held, chain.wallet(), to.map(BridgeAddress::fromHex), isSelected)
              .steps());
    }
    return chain.plan(steps);
  }

  @Override
  public Plan reject(BridgeAddress route, RouteTransfer transfer) throws IOException {
    return new RouteRefunds(chain, route).reject(transfer);
  }

  @Override
  public Optional<RefusedPayout> cancelRefused(Payout payout) throws IOException {
    return payout.route().isEmpty()
        ? Optional.empty()
        : new RouteRefunds(chain, payout.route().get()).cancelRefused(payout);
  }

  @Override
  public Plan cancelPayout(String name) throws IOException {
    CouncilCall call = CouncilCall.named(CouncilCall.CANCEL).orElseThrow();
    return AdminCalls.planCall(
        chain, chain.wallet(), call, call.encode(List.of(name), new byte[0]));
  }
}
