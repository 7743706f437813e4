package dev.mallard.bridge.evm.issuer;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.evm.chainfile.NativeToken;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.code.ContractBuild;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.bridge.family.model.route.RouteCustody;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.bridge.family.model.token.Rate;
import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.bridge.flow.connect.Comparison;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Plans what a requested route still lacks: first its contracts, then its links and reserves. It
 * changes no role and no limit that is already set, so that a repeat cannot undo a later decision.
 */
public final class RouteSetup {
  private static final String SECOND_ROUTE = "second-route";

  private final KnownChains chains;
  private final RouteRequest request;
  private final AccountKey key;
  private final Consumer<String> warnings;
  private final SequencedMap<RsmId, WantedEnd> wanted = new LinkedHashMap<>();

  /** The route's contracts, apart from those that only their links name. */
  private final SequencedMap<RsmId, BridgeAddress> deployed = new LinkedHashMap<>();

  /** The roles on each of the route's chains, as they are or will be. */
  private final SequencedMap<RsmId, RouteRoles> roles = new LinkedHashMap<>();

  /** The links that are missing between connected chains. */
  private final List<Link> links = new ArrayList<>();

  private final Map<RsmId, RoleFunding> funding = new LinkedHashMap<>();

  private record Link(RsmId chain, RsmId remote, Rate rate) {
    boolean joins(RouteEnd end, RouteEnd peer) {
      return chain.equals(end.id()) && remote.equals(peer.id());
    }
  }

  private RouteSetup(
      KnownChains chains, RouteRequest request, AccountKey key, Consumer<String> warnings) {
    this.chains = chains;
    this.request = request;
    this.key = key;
    this.warnings = warnings;
  }

  /**
   * Inspects the tokens, finds the contracts of earlier runs, and checks the whole request.
   *
   * @param output gets the description of the contracts that exist already
   * @param accepts tells by its code whether the user accepts a risk
   * @throws Refusal if the route could not work, or an existing contract cannot be trusted
   */
  public static RouteSetup prepare(
      KnownChains chains,
      RouteRequest request,
      AccountKey key,
      Predicate<String> accepts,
      Consumer<String> output,
      Consumer<String> warnings)
      throws IOException {
    RouteSetup setup = new RouteSetup(chains, request, key, warnings);
    // Opening a wallet finishes an interrupted run's transaction, which must precede all reads.
    for (RsmId chain : new RouteSearch(chains).around(request.existing()).byChain().keySet()) {
      Wallet _ = chains.wallet(chain, key);
    }
    for (RouteRequest.End end : request.ends()) {
      Wallet _ = chains.wallet(end.chain(), key);
      chains.requireContracts2(end.chain());
    }
    request.existing().forEach(end -> setup.deployed.put(end.id(), end.address()));
    setup.inspectTokens();
    setup.findContracts(new RouteSearch(chains), accepts.test(SECOND_ROUTE));
    LinkedRoute route = setup.read();
    requireNoError(route);
    RouteOrigins.verify(chains, route, request, key.evmAddress(), output);
    setup.checkContracts(route);
    setup.findMissingLinks(route);
    if (!setup.links.isEmpty()) {
      setup.requireOwn(route);
    }
    request.requireUnchanged(route);
    setup.findFunding();
    return setup;
  }

  /** Returns the streams whose messages the new links would pay. */
  public List<StreamId> newStreams() {
    return links.stream().map(link -> new StreamId(link.remote(), link.chain())).toList();
  }

  private void inspectTokens() throws IOException {
    List<TokenMetadata> existing = new ArrayList<>();
    for (RouteRequest.End end : request.ends()) {
      DeployedChain chain = chains.open(end.chain());
      if (end instanceof RouteRequest.Lock lock) {
        boolean isNative = lock.token().equals(BridgeAddress.ZERO);
        existing.addFirst(
            isNative
                ? NativeToken.declared(chain.file())
                : new TokenProbe(chain, lock.token()).requireErc20());
        want(end, RouteMode.LOCK, lock.token(), existing.getFirst());
      } else if (end instanceof RouteRequest.Mint mint) {
        TokenProbe probe = new TokenProbe(chain, mint.token());
        existing.add(probe.requireErc20());
        want(end, probe.mintingStandard(mint.standard()), mint.token(), existing.getLast());
      }
    }
    if (!request.existing().isEmpty()) {
      existing.add(read().token());
    }
    if (existing.isEmpty()) {
      throw new Refusal(
          "a route of only new tokens and reserves would never have a supply: add --lock or --mint, or name an existing route with --route");
    }
    for (RouteRequest.End end : request.ends()) {
      if (end instanceof RouteRequest.NewToken created) {
        want(end, RouteMode.ERC7802, BridgeAddress.ZERO, newToken(created, existing));
      } else if (end instanceof RouteRequest.Reserve) {
        want(
            end,
            RouteMode.RESERVE,
            BridgeAddress.ZERO,
            NativeToken.declared(chains.file(end.chain())));
      }
    }
  }

  private TokenMetadata newToken(RouteRequest.NewToken created, List<TokenMetadata> existing)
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

  private void want(
      RouteRequest.End end, RouteMode mode, BridgeAddress token, TokenMetadata metadata)
      throws IOException {
    RsmId chain = end.chain();
    wanted.put(
        chain,
        new WantedEnd(
            chain,
            new RouteCustody(mode, token, metadata.decimals().orElseThrow()),
            metadata,
            new RouteRoles(
                issuerOn(chain), request.guardians().on(chain), request.verifiers().on(chain))));
  }

  private BridgeAddress issuerOn(RsmId chain) throws IOException {
    return request.issuers().on(chain).orElse(key.evmAddress());
  }

  /** Adopts contracts one at a time, because each one's links can decide about the next. */
  private void findContracts(RouteSearch search, boolean allowsSecond) throws IOException {
    Map<RsmId, List<RouteEnd>> candidates = new LinkedHashMap<>();
    for (WantedEnd end : wanted.values()) {
      candidates.put(end.chain(), candidates(end, search, allowsSecond));
    }
    dropThoseOfOtherRoutes(candidates, search);
    for (Optional<RouteEnd> next = choose(candidates, read(search));
        next.isPresent();
        next = choose(candidates, read(search))) {
      deployed.put(next.get().id(), next.get().address());
    }
  }

  /**
   * Returns the issuer's contracts for a token that are listed, or that an interrupted run created.
   */
  private List<RouteEnd> candidates(WantedEnd end, RouteSearch search, boolean allowsSecond)
      throws IOException {
    Set<BridgeAddress> addresses =
        new LinkedHashSet<>(chains.file(end.chain()).applications().routes());
    SetupSteps.createdEarlier(chains.wallet(end.chain(), key)).ifPresent(addresses::add);
    List<RouteEnd> own = new ArrayList<>();
    List<RouteEnd> others = new ArrayList<>();
    for (BridgeAddress address : addresses) {
      search
          .read(end.chain(), address)
          .filter(end::hasCustodyOf)
          .ifPresent(
              one -> (one.roles().issuer().equals(end.roles().issuer()) ? own : others).add(one));
    }
    boolean isNew = own.isEmpty() && holdsExistingToken(end) && request.existing().isEmpty();
    if (isNew && !others.isEmpty() && !allowsSecond) {
      throw new Refusal(
          ("the listed route " + others.getFirst().label() + " has the same token, and the issuer ")
              + Eip55.checksummed(others.getFirst().roles().issuer())
              + ". To continue that route, give its issuer with --issuer. To deploy another, add"
              + (" --accept " + SECOND_ROUTE));
    }
    return own;
  }

  /**
   * Drops each reserve or new token that has no link yet, but that another listed route has linked.
   * Their custody is the same in many routes, so it does not show to which one they belong.
   */
  private void dropThoseOfOtherRoutes(Map<RsmId, List<RouteEnd>> candidates, RouteSearch search) {
    List<RouteEnd> all = candidates.values().stream().flatMap(List::stream).toList();
    Predicate<RouteEnd> isTaken =
        end ->
            search.listed().routes().stream()
                .flatMap(route -> route.ends().stream())
                .anyMatch(other -> !all.contains(other) && other.names(end));
    for (WantedEnd end : wanted.values()) {
      if (!holdsExistingToken(end)) {
        Objects.requireNonNull(candidates.get(end.chain()))
            .removeIf(one -> one.links().isEmpty() && isTaken.test(one));
      }
    }
  }

  private static boolean holdsExistingToken(WantedEnd end) {
    return !end.createsToken() && end.custody().mode() != RouteMode.RESERVE;
  }

  /**
   * Returns a contract that is linked with the route so far. An existing token identifies the route
   * while it has no contract. Otherwise only a contract without links can join.
   */
  private Optional<RouteEnd> choose(Map<RsmId, List<RouteEnd>> candidates, LinkedRoute route)
      throws Refusal {
    List<RouteEnd> open =
        candidates.values().stream()
            .flatMap(List::stream)
            .filter(end -> route.addressOn(end.id()).isEmpty())
            .toList();
    Optional<RouteEnd> linked =
        open.stream().filter(end -> route.ends().stream().anyMatch(end::names)).findFirst();
    if (linked.isPresent()) {
      return linked;
    }
    for (WantedEnd end : wanted.values()) {
      List<RouteEnd> used =
          open.stream()
              .filter(one -> one.id().equals(end.chain()) && !one.links().isEmpty())
              .toList();
      if (holdsExistingToken(end) && route.ends().isEmpty() && !used.isEmpty()) {
        if (used.size() > 1) {
          throw new Refusal(
              "the file of "
                  + chainLabel(end.chain())
                  + " lists several of the issuer's routes for this token: choose one with --route ADDRESS");
        }
        return Optional.of(used.getFirst());
      }
    }
    return open.stream().filter(end -> end.links().isEmpty()).findFirst();
  }

  /** Reads the route's present state. */
  public LinkedRoute read() throws IOException {
    return read(new RouteSearch(chains));
  }

  private LinkedRoute read(RouteSearch search) throws IOException {
    List<RouteEnd> ends = new ArrayList<>();
    for (Map.Entry<RsmId, BridgeAddress> one : deployed.entrySet()) {
      ends.add(
          search
              .read(one.getKey(), one.getValue())
              .orElseThrow(
                  () -> new Refusal(RouteSearch.describeForeign(one.getKey(), one.getValue()))));
    }
    return search.around(ends);
  }

  private void checkContracts(LinkedRoute route) throws IOException {
    route.unverified().forEach(warnings);
    roles.putAll(route.roles());
    Set<RsmId> locking = new HashSet<>(route.lockingChains());
    for (WantedEnd end : wanted.values()) {
      RouteEnd present = route.byChain().get(end.chain());
      if (present != null && !end.hasCustodyOf(present)) {
        throw new Refusal(
            ("the route already has the contract "
                    + present.label()
                    + ", which "
                    + present.describeCustody())
                + (". Links are permanent, so it cannot be replaced by one that "
                    + end.describeCustody())
                + ". For a separate route, first run `mallard route unlist`");
      }
      roles.putIfAbsent(end.chain(), end.roles());
      if (end.custody().mode() == RouteMode.LOCK) {
        locking.add(end.chain());
      }
    }
    if (locking.size() > 1) {
      throw new Refusal("only one chain of a route can lock the token");
    }
    if (roles.size() + route.unread().size() < 2) {
      throw new Refusal(
          "a route joins two or more chains: add --new, --mint or --reserve for another chain");
    }
    for (WantedEnd end : undeployed(route)) {
      checkToken(
          end, !locking.isEmpty(), !route.ends().stream().allMatch(one -> one.links().isEmpty()));
    }
    LinkedRoute.partialVerification(roles).ifPresent(warnings);
  }

  private void checkToken(WantedEnd end, boolean hasLock, boolean isLive) throws IOException {
    if (!holdsExistingToken(end)) {
      return;
    }
    DeployedChain chain = chains.open(end.chain());
    TokenProbe probe = new TokenProbe(chain, end.custody().token());
    if (end.custody().mode() == RouteMode.LOCK) {
      probe.requireLockable();
      if (isLive) {
        warnings.accept(
            "the lock on "
                + chainLabel(end.chain())
                + " begins empty, so it can pay only what has left that chain");
      }
    } else if (!ContractBuild.identify(
            chain.chain().code(probe.token().toHex()), "RouteToken", "BridgedToken")
        .isEmpty()) {
      throw new Refusal(
          probe.label()
              + " can be minted only by the contract that created it: it can only be locked");
    } else if (hasLock && probe.word("totalSupply").orElse(BigInteger.ZERO).signum() > 0) {
      warnings.accept(
          "the token "
              + probe.label()
              + " already has a supply, which no locked token backs. Its holders can take the locked tokens of others");
    }
  }

  private void findMissingLinks(LinkedRoute route) throws IOException {
    List<RsmId> all = List.copyOf(roles.keySet());
    for (RsmId chain : all) {
      RouteEnd present = route.byChain().get(chain);
      boolean hasPeer = present != null && !present.links().isEmpty();
      for (RsmId remote : all.stream().filter(other -> !other.equals(chain)).toList()) {
        if (present != null && present.links().containsKey(remote)) {
          continue;
        }
        if (chains.verifyConnection(chain, remote)) {
          int decimals =
              (present != null
                      ? present.custody()
                      : Objects.requireNonNull(wanted.get(chain)).custody())
                  .decimals();
          links.add(
              new Link(
                  chain, remote, request.limits().rate(chain, decimals, rolesOn(chain), remote)));
          hasPeer = true;
        } else if (all.indexOf(chain) < all.indexOf(remote)) {
          warnings.accept(
              (chainLabel(chain)
                      + " and "
                      + chainLabel(remote)
                      + " are not connected, so the token cannot go directly")
                  + " between them. Repeat this command after their administrators have run `mallard connect`");
        }
      }
      if (!hasPeer) {
        throw new Refusal(
            chainLabel(chain)
                + " is connected with none of the route's other chains: "
                + Comparison.CONNECT);
      }
    }
  }

  /**
   * Refuses new links unless the whole route is the issuer's, because tokens travel on from any of
   * its chains. Any account can deploy a contract, link it, and then hand it to the issuer.
   */
  private void requireOwn(LinkedRoute route) throws IOException {
    if (request.existing().isEmpty() && !route.unverified().isEmpty()) {
      throw new Refusal(
          ("nothing was linked, because " + route.unverified().getFirst())
              + " or, if you have deployed that contract, name the route with --route");
    }
    for (RsmId chain : roles.keySet()) {
      requireIssuer(chain);
    }
  }

  /** A peer's issuer can link a chain of its own, and so create any amount. */
  private void requireIssuer(RsmId chain) throws IOException {
    BridgeAddress actual = rolesOn(chain).issuer();
    if (!actual.equals(issuerOn(chain))) {
      throw new Refusal(
          ("the route's issuer on " + chainLabel(chain) + " is " + Eip55.checksummed(actual))
              + (", and not "
                  + Eip55.checksummed(issuerOn(chain))
                  + ". A linked contract's issuer can create any amount:")
              + (" if you control that account, add --issuer " + chain + "=ADDRESS"));
    }
  }

  private void findFunding() throws IOException {
    for (RsmId chain : request.funds().specific().keySet()) {
      if (!roles.containsKey(chain)) {
        throw new Refusal(
            "--fund names " + chainLabel(chain) + ", which is not a chain of the route");
      }
    }
    for (RsmId chain : roles.keySet()) {
      BigInteger target = request.funds().on(chain).orElse(BigInteger.ZERO);
      if (target.signum() > 0) {
        funding.put(chain, RoleFunding.of(chains, chain, rolesOn(chain), target, warnings));
      }
    }
  }

  /** Returns the roles on the chains where the request funds no account. */
  public Map<RsmId, RouteRoles> unfundedRoles() {
    Map<RsmId, RouteRoles> unfunded = new LinkedHashMap<>(roles);
    unfunded.keySet().removeAll(funding.keySet());
    return unfunded;
  }

  private RouteRoles rolesOn(RsmId chain) {
    return Objects.requireNonNull(roles.get(chain));
  }

  private static void requireNoError(LinkedRoute route) throws Refusal {
    if (!route.errors().isEmpty()) {
      throw new Refusal("the route cannot be continued: " + route.errors().getFirst());
    }
  }

  private List<WantedEnd> undeployed(LinkedRoute route) {
    return wanted.values().stream().filter(end -> route.addressOn(end.chain()).isEmpty()).toList();
  }

  /** Returns all the route's chains whose files the command has. */
  public List<RsmId> routeChains() {
    return List.copyOf(roles.keySet());
  }

  /** Returns the roles of the contracts that must still be deployed. */
  public Map<RsmId, RouteRoles> newRoles() throws IOException {
    Map<RsmId, RouteRoles> missing = new LinkedHashMap<>();
    undeployed(read()).forEach(end -> missing.put(end.chain(), end.roles()));
    return missing;
  }

  /** Plans the missing contracts. Each is listed as soon as it exists. */
  public List<Plan> planDeployments(SetupSteps.Recorder listing) throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (WantedEnd end : undeployed(read())) {
      Wallet wallet = chains.wallet(end.chain(), key);
      SetupSteps.requireCanCreate(wallet, "--issuer");
      SetupSteps.Recorder recorder =
          (chain, address) -> {
            deployed.put(chain, address);
            listing.record(chain, address);
          };
      plans.add(wallet.plan(List.of(end.deployment(chains.open(end.chain()), wallet, recorder))));
    }
    return plans;
  }

  /** Describes the steps that follow the deployments, for a dry run. */
  public List<String> describeLaterSteps() throws IOException {
    List<String> steps = new ArrayList<>();
    for (Link link : links) {
      String place = "on " + chainLabel(link.chain()) + ", ";
      steps.add(place + "link " + chainLabel(link.remote()) + " permanently");
      RouteEnd.describeRaise(chains.open(link.remote())).ifPresent(gas -> steps.add(place + gas));
    }
    for (Map.Entry<RsmId, RoleFunding> one : funding.entrySet()) {
      String balance = chains.file(one.getKey()).currency().exact(one.getValue().target());
      for (String recipient : one.getValue().recipients().values()) {
        steps.add("on " + chainLabel(one.getKey()) + ", top up " + recipient + " to " + balance);
      }
    }
    for (RouteRequest.End end : request.ends()) {
      if (end instanceof RouteRequest.Reserve reserve && reserve.wei().signum() > 0) {
        steps.add(
            "on "
                + chainLabel(end.chain())
                + ", fund the reserve irreversibly with "
                + chains.file(end.chain()).currency().exact(reserve.wei()));
      }
    }
    return steps;
  }

  /**
   * Verifies the deployed contracts, and returns the missing links and funds of each chain, whether
   * or not the account is the issuer there.
   */
  public SequencedMap<RouteEnd, Plan> planLinks() throws IOException {
    return planLinks(funding);
  }

  /** Returns the contracts that lack a link, a setting or their reserve, apart from role funds. */
  public Set<RouteEnd> incompleteEnds() throws IOException {
    return planLinks(Map.of()).keySet();
  }

  private SequencedMap<RouteEnd, Plan> planLinks(Map<RsmId, RoleFunding> topUps)
      throws IOException {
    LinkedRoute route = read();
    requireNoError(route);
    roles.putAll(route.roles());
    SequencedMap<RouteEnd, Plan> plans = new LinkedHashMap<>();
    for (RouteEnd end : route.ends()) {
      Wallet wallet = chains.wallet(end.id(), key);
      List<Step> steps = new ArrayList<>();
      for (RouteEnd peer : route.ends()) {
        Optional<Link> link = links.stream().filter(one -> one.joins(end, peer)).findFirst();
        if (link.isPresent()) {
          requireIssuer(peer.id());
          steps.add(end.link(wallet, peer, link.get().rate()));
        }
        if (link.isPresent() || end.names(peer)) {
          steps.add(end.setArrivalGas(wallet, peer.id(), RouteEnd.neededOn(peer.chain())));
        }
      }
      // A payment to the reserve ends a Safe's batch, so it comes last.
      RoleFunding gas = topUps.get(end.id());
      if (gas != null) {
        steps.addAll(gas.steps(wallet));
      }
      for (RouteRequest.End asked : request.ends()) {
        if (asked instanceof RouteRequest.Reserve reserve && reserve.chain().equals(end.id())) {
          steps.add(
              SetupSteps.funding(
                      wallet,
                      end.address(),
                      end.contract()::funded,
                      reserve.wei(),
                      "the route's reserve")
                  .permanent(
                      "a reserve cannot be withdrawn: its native tokens leave only as payouts"));
        }
      }
      Plan remaining = wallet.plan(steps).remaining();
      if (!remaining.steps().isEmpty()) {
        plans.put(end, remaining);
      }
    }
    return plans;
  }
}
