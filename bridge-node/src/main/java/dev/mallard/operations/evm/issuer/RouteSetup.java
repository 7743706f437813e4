package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Plans what a requested token route still lacks: first its contracts, then the links between them
 * and the funding of its native-token reserves. It changes no role and no limit that is already
 * set, so that repeating the command cannot undo a later decision.
 */
public final class RouteSetup {
  private final KnownChains chains;
  private final RouteRequest request;
  private final AccountKey key;
  private final Consumer<String> warnings;

  /**
   * The route's known contracts by chain. It omits those that are found only by following another
   * contract's link.
   */
  private final SequencedMap<RsmId, BridgeAddress> deployed = new LinkedHashMap<>();

  /** The contract on each of the route's chains whose file the command has, as it is or will be. */
  private final SequencedMap<RsmId, WantedEnd> planned = new LinkedHashMap<>();

  private final RouteLinking linking = new RouteLinking();
  private final Map<RsmId, RoleFunding> funding = new LinkedHashMap<>();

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
    List<WantedEnd> wanted = WantedEnd.of(chains, request, key.evmAddress());
    new RouteAdoption(chains, new RouteSearch(chains), wanted, key)
        .adopt(request.existing(), accepts.test(RouteAdoption.SECOND_ROUTE))
        .forEach(end -> setup.deployed.put(end.id(), end.address()));
    LinkedRoute route = setup.read();
    setup.requireContinuable(route);
    RouteOrigins.verify(chains, route, request, key.evmAddress(), output);
    setup.checkContracts(route, wanted);
    if (setup.planned.size() > 1 && !request.onlyPays()) {
      setup.linking.find(chains, route, setup.planned, request.limits(), warnings);
    }
    if (!setup.newStreams().isEmpty()) {
      setup.requireOwn(route);
    }
    request.requireUnchanged(route);
    setup.findFunding();
    if (!setup.newStreams().isEmpty()) {
      RouteBacking.require(chains, route, setup.planned.values());
    }
    return setup;
  }

  /**
   * Returns the streams whose messages will start to cause payouts once this setup has linked the
   * route's contracts and opened them for transfers.
   */
  public List<StreamId> newStreams() {
    return linking.unfinished().stream().map(StreamId::reverse).toList();
  }

  private BridgeAddress issuerOn(RsmId chain) throws IOException {
    return request.issuers().on(chain).orElse(key.evmAddress());
  }

  /** Reads the route's present state. */
  public LinkedRoute read() throws IOException {
    RouteSearch search = new RouteSearch(chains);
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

  private void checkContracts(LinkedRoute route, List<WantedEnd> wanted) throws IOException {
    route.unverified().forEach(warnings);
    route.ends().forEach(end -> planned.put(end.id(), WantedEnd.of(end)));
    Set<RsmId> locking = new HashSet<>(route.lockingChains());
    for (WantedEnd end : wanted) {
      RouteEnd present = route.byChain().get(end.chain());
      if (present == null) {
        requireOwn(route);
        planned.put(end.chain(), end.with(request.inherit(chains, route, end)));
      } else if (!end.hasCustodyOf(present)) {
        throw new Refusal(
            ("the route already has the contract " + present.label())
                + (", which " + present.describeCustody())
                + (". It cannot be replaced by one that " + end.describeCustody())
                + ". For a separate route, first run `mallard route unlist`");
      }
      if (end.locks()) {
        locking.add(end.chain());
      }
    }
    if (locking.size() > 1) {
      throw new Refusal("only one chain of a route can lock the token");
    }
    if (planned.size() + route.unread().size() < 2 && !request.onlyLocks()) {
      throw new Refusal(
          "a route joins two or more chains: add --new, --mint or --reserve for another chain");
    }
    for (WantedEnd end : undeployed(route)) {
      checkToken(end);
    }
    for (WantedEnd end : wanted) {
      if (end.holdsExistingToken()
          && !end.custody().isNative()
          && isHome(chains.open(end.chain()), end.custody().token())) {
        warnings.accept(
            ("the TokenBridge also carries the token of " + chainLabel(end.chain()))
                + ". Its wrapped token stays a separate token, and holders choose the route with --route");
      }
    }
    LinkedRoute.partialVerification(roles()).ifPresent(warnings);
  }

  private static boolean isHome(DeployedChain chain, BridgeAddress token) throws IOException {
    return chain.read(chain.bridgeReader().isHome(token));
  }

  private void checkToken(WantedEnd end) throws IOException {
    if (!end.holdsExistingToken()) {
      return;
    }
    DeployedChain chain = chains.open(end.chain());
    TokenProbe probe = new TokenProbe(chain, end.custody().token());
    if (end.locks()) {
      probe.requireLockable();
    } else if (!ContractBuild.identify(
            chain.chain().code(probe.token().toHex()), "RouteToken", "BridgedToken")
        .isEmpty()) {
      throw new Refusal(
          probe.label()
              + " can be minted only by the contract that created it: it can only be locked");
    }
  }

  /**
   * Refuses to link further chains unless all of the route's contracts have the expected issuer,
   * because tokens can travel on from any of its chains. Any account can deploy a contract, link it
   * with its own, and then hand it to the issuer.
   */
  private void requireOwn(LinkedRoute route) throws IOException {
    if (request.existing().isEmpty() && !route.unverified().isEmpty()) {
      throw new Refusal(
          ("nothing was linked, because " + route.unverified().getFirst())
              + " or, if you have deployed that contract, name the route with --route");
    }
    for (RouteEnd end : route.ends()) {
      requireIssuer(end.id(), end.roles().issuer());
    }
  }

  /**
   * Refuses a contract that has another issuer than the expected one. That issuer could link the
   * route with a chain that it controls, and so create any amount of the token.
   */
  private void requireIssuer(RsmId chain, BridgeAddress actual) throws IOException {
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
      if (!planned.containsKey(chain)) {
        throw new Refusal(
            "--fund names " + chainLabel(chain) + ", which is not a chain of the route");
      }
    }
    for (WantedEnd end : planned.values()) {
      RsmId chain = end.chain();
      BigInteger target = request.funds().on(chain).orElse(BigInteger.ZERO);
      if (target.signum() > 0) {
        funding.put(chain, RoleFunding.of(chains, chain, end.roles(), target, warnings));
      }
    }
  }

  /** Returns the roles on the chains where the request funds no account. */
  public Map<RsmId, RouteRoles> unfundedRoles() {
    Map<RsmId, RouteRoles> unfunded = roles();
    unfunded.keySet().removeAll(funding.keySet());
    return unfunded;
  }

  private Map<RsmId, RouteRoles> roles() {
    Map<RsmId, RouteRoles> roles = new LinkedHashMap<>();
    planned.forEach((chain, end) -> roles.put(chain, end.roles()));
    return roles;
  }

  /**
   * Refuses a route that has errors that cannot be corrected, or that is being replaced. A request
   * that only pays is allowed while the route drains its last transfers, because their refunds may
   * need the funds.
   */
  private void requireContinuable(LinkedRoute route) throws Refusal {
    List<String> obstacles = new ArrayList<>(route.handOvers());
    obstacles.addAll(request.onlyPays() ? route.errors() : route.uncorrectableErrors());
    if (!request.onlyPays()) {
      obstacles.addAll(route.drainingLinks());
    }
    if (!obstacles.isEmpty()) {
      throw new Refusal("the route cannot be continued: " + obstacles.getFirst());
    }
  }

  private List<WantedEnd> undeployed(LinkedRoute route) {
    return planned.values().stream().filter(end -> route.addressOn(end.chain()).isEmpty()).toList();
  }

  /** Returns all the route's chains whose files the command has. */
  public List<RsmId> routeChains() {
    return List.copyOf(planned.keySet());
  }

  /** Returns the roles of the contracts that must still be deployed. */
  public Map<RsmId, RouteRoles> newRoles() throws IOException {
    Map<RsmId, RouteRoles> missing = new LinkedHashMap<>();
    undeployed(read()).forEach(end -> missing.put(end.chain(), end.roles()));
    return missing;
  }

  /**
   * Plans the deployment of the missing contracts. Each is added to its chain file as soon as it
   * exists.
   */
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
    List<String> steps = linking.describeLinks(chains, read());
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
   * Returns the links between the route's contracts that are still missing, wrong or closed. Each
   * is given as the stream from the chain that stores it to the chain that it names.
   */
  public List<StreamId> remainingLinks(LinkedRoute route) {
    return linking.remaining(route);
  }

  /**
   * Verifies the deployed contracts, and returns the steps that are possible now on each chain,
   * whether or not the account is the issuer there. They can make further steps possible.
   *
   * @param fundsRoles whether to include the gas for the guardian and the verifier
   */
  public SequencedMap<RouteEnd, Plan> planRound(LinkedRoute route, boolean fundsRoles)
      throws IOException {
    requireContinuable(route);
    if (!remainingLinks(route).isEmpty()) {
      requireOwn(route);
      RouteBacking.require(chains, route, planned.values());
    }
    boolean isFunded = remainingLinks(route).isEmpty() || areReservesFunded(route);
    SequencedMap<RouteEnd, Plan> plans = new LinkedHashMap<>();
    for (RouteEnd end : route.ends()) {
      Wallet wallet = chains.wallet(end.id(), key);
      List<Step> steps = new ArrayList<>();
      for (RouteEnd peer : route.ends()) {
        if (!peer.id().equals(end.id()) && !request.onlyPays()) {
          steps.addAll(linking.steps(route, end, peer, wallet, isFunded));
        }
      }
      // A payment that funds the contract's native-token reserve must be the last call of a Safe's
      // batch, so it comes last.
      RoleFunding gas = funding.get(end.id());
      if (gas != null && fundsRoles) {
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
                      "a reserve cannot be withdrawn: its native tokens leave only as payouts, or to a successor"));
        }
      }
      Plan remaining = wallet.plan(steps).remaining();
      if (!remaining.steps().isEmpty()) {
        plans.put(end, remaining);
      }
    }
    return plans;
  }

  /**
   * Returns whether each contract that pays the native token from a reserve has the requested
   * funds. Transfers to it would fail without them, so the route is not opened until then.
   */
  private boolean areReservesFunded(LinkedRoute route) throws IOException {
    Map<RsmId, BigInteger> asked = new HashMap<>();
    for (RouteRequest.End end : request.ends()) {
      if (end instanceof RouteRequest.Reserve reserve) {
        asked.put(reserve.chain(), reserve.wei());
      }
    }
    boolean isFunded = true;
    for (RouteEnd end : route.ends()) {
      BigInteger wanted = asked.get(end.id());
      if (wanted != null) {
        isFunded &= end.contract().funded().compareTo(wanted) >= 0;
      } else if (end.custody().mode() == RouteMode.RESERVE
          && end.contract().funded().signum() == 0) {
        throw new Refusal(
            ("no link was opened, because the reserve " + end.label() + " is empty:")
                + (" add --reserve " + end.id() + "=AMOUNT"));
      }
    }
    return isFunded;
  }

  /**
   * Tops up the accounts of a route's guardian and verifier on one chain.
   *
   * @param target the balance in wei that each account is to have
   * @param recipients the description of each account
   */
  record RoleFunding(BigInteger target, Map<BridgeAddress, String> recipients) {
    /**
     * Selects the accounts to top up. It leaves out the issuer, which pays the top-up, and
     * contracts, whose callers pay the gas.
     */
    static RoleFunding of(
        KnownChains chains,
        RsmId chain,
        RouteRoles roles,
        BigInteger target,
        Consumer<String> warnings)
        throws IOException {
      Map<BridgeAddress, String> holders = new LinkedHashMap<>();
      roles.guardian().ifPresent(holder -> holders.put(holder, "guardian"));
      roles
          .verifier()
          .ifPresent(
              holder -> holders.merge(holder, "verifier", (one, other) -> one + " and " + other));
      holders.remove(roles.issuer());
      String unpaid = "--fund pays nothing on " + chainLabel(chain) + " to ";
      if (holders.isEmpty()) {
        warnings.accept(
            unpaid + "any account: the route has no guardian or verifier there besides its issuer");
      }
      Map<BridgeAddress, String> recipients = new LinkedHashMap<>();
      for (Map.Entry<BridgeAddress, String> holder : holders.entrySet()) {
        String name = "the " + holder.getValue() + " " + Eip55.checksummed(holder.getKey());
        if (chains.open(chain).chain().isContract(holder.getKey().toHex())) {
          warnings.accept(unpaid + name + ", which is a contract");
        } else {
          recipients.put(holder.getKey(), name);
        }
      }
      return new RoleFunding(target, recipients);
    }

    List<Step> steps(Wallet wallet) throws IOException {
      List<Step> steps = new ArrayList<>();
      for (Map.Entry<BridgeAddress, String> recipient : recipients.entrySet()) {
        steps.add(wallet.topUp(recipient.getKey(), target, recipient.getValue() + " for gas"));
      }
      return steps;
    }
  }

  /** Decides whether a deployment may continue a route's existing contracts, and describes them. */
  static final class RouteOrigins {
    private RouteOrigins() {}

    /**
     * Proves and describes each contract's creation. Any account can deploy a contract, link it
     * with its own, and then hand it to the issuer. A contract whose first issuer was not the
     * user's is therefore accepted only if the user names it with {@code --route}.
     *
     * @param account the acting account
     */
    static void verify(
        KnownChains chains,
        LinkedRoute route,
        RouteRequest request,
        BridgeAddress account,
        Consumer<String> output)
        throws IOException {
      Map<RouteEnd, Creation> creations = new HashMap<>();
      for (RouteEnd end : route.ends()) {
        Creation creation = Creation.of(end);
        creations.put(end, creation);
        describe(route, end, creation, output);
      }
      // Naming a contract also accepts the contracts that its links lead to, but not a contract
      // that merely links to it.
      List<RouteEnd> named = new RouteSearch(chains).around(request.namedByAddress()).ends();
      for (RouteEnd end : route.ends()) {
        Creation creation = Objects.requireNonNull(creations.get(end));
        if (!creation.firstOwner().equals(account)
            && !creation.firstOwner().equals(request.issuers().on(end.id()).orElse(account))
            && named.stream()
                .noneMatch(
                    one -> one.id().equals(end.id()) && one.address().equals(end.address()))) {
          String address = end.address().toHex();
          throw new Refusal(
              creation.describeHandOver(end.label(), "issuer")
                  + (". If you trust that account and those links, give --route " + address)
                  + (". Otherwise run `mallard route unlist "
                      + address
                      + " --at "
                      + end.id()
                      + "`"));
        }
      }
    }

    private static void describe(
        LinkedRoute route, RouteEnd end, Creation creation, Consumer<String> output) {
      output.accept("The existing contract " + end.label() + " " + end.describeCustody() + ".");
      output.accept("  It was " + creation.describe("issuer") + ".");
      output.accept("  It has " + RouteEnd.describe(end.roles()) + ".");
      end.links()
          .forEach((remote, link) -> {
            RouteEnd peer = route.byChain().get(remote);
            output.accept(
                ("  It is linked with " + Eip55.checksummed(link.peer()))
                    + (" on " + chainLabel(remote) + ", ")
                    + (peer == null ? "whose token is unknown" : "which " + peer.describeCustody())
                    + ".");
          });
    }
  }
}
