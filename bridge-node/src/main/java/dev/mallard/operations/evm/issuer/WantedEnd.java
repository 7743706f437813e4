package dev.mallard.operations.evm.issuer;

import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;

/**
 * The contract that an issuer wants on one chain, after its token has been inspected.
 *
 * @param custody its token is zero if the contract creates one
 */
record WantedEnd(RsmId chain, RouteCustody custody, TokenMetadata token, RouteRoles roles) {

  /** Inspects a request's tokens. The contracts get the roles that the options name. */
  static List<WantedEnd> of(KnownChains chains, RouteRequest request, BridgeAddress account)
      throws IOException {
    List<WantedEnd> wanted = new ArrayList<>();
    List<TokenMetadata> existing = new ArrayList<>();
    for (RouteRequest.End end : request.ends()) {
      DeployedChain chain = chains.open(end.chain());
      RouteRoles roles = request.rolesOn(end.chain(), account);
      if (end instanceof RouteRequest.Lock lock) {
        existing.addFirst(
            lock.token().equals(BridgeAddress.ZERO)
                ? NativeToken.declared(chain.file())
                : new TokenProbe(chain, lock.token()).requireErc20());
        wanted.add(of(end, RouteMode.LOCK, lock.token(), existing.getFirst(), roles));
      } else if (end instanceof RouteRequest.Mint mint) {
        TokenProbe probe = new TokenProbe(chain, mint.token());
        existing.add(probe.requireErc20());
        RouteMode mode = probe.mintingStandard(mint.standard());
        wanted.add(of(end, mode, mint.token(), existing.getLast(), roles));
      }
    }
    if (!request.existing().isEmpty()) {
      existing.add(new RouteSearch(chains).around(request.existing()).token());
    }
    if (existing.isEmpty()) {
      throw new Refusal(
          "a route of only new tokens and reserves would never have a supply: add --lock or --mint, or name an existing route with --route");
    }
    for (RouteRequest.End end : request.ends()) {
      RouteRoles roles = request.rolesOn(end.chain(), account);
      if (end instanceof RouteRequest.NewToken created) {
        TokenMetadata token = newToken(request, created, existing);
        wanted.add(of(end, RouteMode.ERC7802, BridgeAddress.ZERO, token, roles));
      } else if (end instanceof RouteRequest.Reserve) {
        TokenMetadata token = NativeToken.declared(chains.file(end.chain()));
        wanted.add(of(end, RouteMode.RESERVE, BridgeAddress.ZERO, token, roles));
      }
    }
    return wanted;
  }

  /** Describes a contract that exists already. */
  static WantedEnd of(RouteEnd end) {
    return new WantedEnd(end.id(), end.custody(), end.token(), end.roles());
  }

  private static WantedEnd of(
      RouteRequest.End end,
      RouteMode mode,
      BridgeAddress token,
      TokenMetadata metadata,
      RouteRoles roles) {
    RouteCustody custody = new RouteCustody(mode, token, metadata.decimals().orElseThrow());
    return new WantedEnd(end.chain(), custody, metadata, roles);
  }

  private static TokenMetadata newToken(
      RouteRequest request, RouteRequest.NewToken created, List<TokenMetadata> existing)
      throws Refusal {
    TokenMetadata token =
        existing.stream()
            .reduce(
                new TokenMetadata(request.name(), request.symbol(), created.decimals()),
                TokenMetadata::or);
    if (!token.missing().isEmpty()) {
      throw new Refusal(
          "the existing token has no "
              + String.join(" or ", token.missing())
              + " to copy: give --name and --symbol for the new token");
    }
    return token;
  }

  WantedEnd with(RouteRoles holders) {
    return new WantedEnd(chain, custody, token, holders);
  }

  boolean locks() {
    return custody.mode() == RouteMode.LOCK;
  }

  boolean holdsExistingToken() {
    return !createsToken() && custody.mode() != RouteMode.RESERVE;
  }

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

  Step deployment(DeployedChain deployed, Wallet wallet, SetupSteps.Recorder recorder)
      throws IOException {
    return deployment(deployed, wallet, recorder, BridgeAddress.ZERO);
  }

  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  Step deployment(
      DeployedChain deployed,
      Wallet wallet,
      SetupSteps.Recorder recorder,
      BridgeAddress predecessor)
      throws IOException {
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
    return wallet
        .createOnce(
            "deploy the route's contract, with " + RouteEnd.describe(roles),
            wallet.creation("route", TokenRoute.BINARY, arguments).via(deployed.chain()),
            address -> recorder.record(chain, BridgeAddress.fromHex(address)))
        .permanent("the contract " + describeCustody());
  }
}
