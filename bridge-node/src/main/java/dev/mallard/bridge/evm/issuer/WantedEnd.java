package dev.mallard.bridge.evm.issuer;

import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.bridge.family.model.route.RouteCustody;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;

/**
 * The contract that an issuer wants on one chain, after its token has been inspected.
 *
 * @param custody its token is zero if the contract creates one
 */
record WantedEnd(RsmId chain, RouteCustody custody, TokenMetadata token, RouteRoles roles) {

  boolean createsToken() {
    return custody.mode() == RouteMode.ERC7802 && custody.isNative();
  }

  /** Returns whether a deployed contract holds this token in this way, whatever its roles. */
  boolean hasCustodyOf(RouteEnd end) {
    return createsToken()
        ? end.hasCreatedToken() && end.token().equals(token)
        : end.custody().equals(custody);
  }

  String describeCustody() {
    return createsToken()
        ? "creates a token (" + token.describe() + ")"
        : RouteEnd.describe(custody, token, /* isCreated= */ false);
  }

  Step deployment(DeployedChain deployed, Wallet wallet, SetupSteps.Recorder recorder) {
    return deployment(deployed, wallet, recorder, BridgeAddress.ZERO);
  }

  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  Step deployment(
      DeployedChain deployed,
      Wallet wallet,
      SetupSteps.Recorder recorder,
      BridgeAddress predecessor) {
    List<Type> arguments =
        List.of(
            new Address(deployed.file().outbox().toHex()),
            new Address(roles.issuer().toHex()),
            new Address(RouteEnd.orZero(roles.guardian())),
            new Address(RouteEnd.orZero(roles.verifier())),
            new TokenRoute.Custody(
                BigInteger.valueOf(custody.mode().code()),
                custody.token().toHex(),
                BigInteger.valueOf(custody.decimals()),
                createsToken() ? token.name() : "",
                createsToken() ? token.symbol() : ""),
            new Address(predecessor.toHex()));
    Step.Task deploy =
        () -> {
          String address = deployed.chain().deployOnce(wallet, TokenRoute.BINARY, arguments);
          recorder.record(chain, BridgeAddress.fromHex(address));
        };
    return new Step(
            "deploy the route's contract, with " + RouteEnd.describe(roles),
            deploy.costing(wallet.gas().deployment("route", TokenRoute.BINARY, arguments)))
        .permanent("the contract " + describeCustody());
  }
}
