package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.GasPool;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import org.web3j.abi.datatypes.Address;

/**
 * Plans the missing steps by which a sponsor sells one chain's native token on another chain,
 * through a gas pool on each. Once the sale is set up, a repeated command refuses other caps or
 * another rate, and adds no funds. It only raises the gas limit with which purchases are paid out.
 */
public final class PoolSetup {
  /**
   * The factor by which the exchange rate may rise before the largest purchase costs more than the
   * source's pool allows for one purchase.
   */
  private static final BigInteger RATE_MARGIN = BigInteger.TWO;

  private static final int CAP_BITS = 128;
  private static final BigInteger ONE_TOKEN = BigInteger.TEN.pow(Amounts.NATIVE_DECIMALS);

  private final KnownChains chains;
  private final Request request;
  private final AccountKey key;
  private final SequencedMap<RsmId, BridgeAddress> deployed = new LinkedHashMap<>();

  /**
   * The terms on which a sponsor wants to sell gas.
   *
   * @param rate the price of one of the destination's tokens, in the source's wei
   * @param caps in the destination's wei
   * @param funds the balance to which the destination's pool is topped up
   * @param sponsors without a value, the acting account
   * @param named the existing pools that the user accepts, even if another account was their first
   *     sponsor
   */
  public record Request(
      RsmId source,
      RsmId destination,
      BigInteger rate,
      Duration validity,
      PoolEnd.Caps caps,
      BigInteger funds,
      PerChain<BridgeAddress> sponsors,
      List<BridgeAddress> named) {}

  private PoolSetup(KnownChains chains, Request request, AccountKey key) {
    this.chains = chains;
    this.request = request;
    this.key = key;
  }

  /**
   * Checks the request and the chains' connection, and finds the pools of earlier runs.
   *
   * @param output gets the description of the pools that exist already
   */
  public static PoolSetup prepare(
      KnownChains chains, Request request, AccountKey key, Consumer<String> output)
      throws IOException {
    PoolSetup setup = new PoolSetup(chains, request, key);
    if (Math.max(request.caps().dailyMax().bitLength(), setup.priceCaps().dailyMax().bitLength())
        > CAP_BITS) {
      throw new Refusal("--daily-max, or its price at this rate, is too large");
    }
    if (!chains.verifyConnection(request.source(), request.destination())) {
      throw new Refusal(
          chainLabel(request.source())
              + " and "
              + chainLabel(request.destination())
              + " are not connected: "
              + Comparison.CONNECT);
    }
    for (RsmId chain : setup.poolChains()) {
      chains.requireContracts2(chain);
      setup.findOwn(chain);
    }
    for (RsmId chain : setup.poolChains()) {
      if (setup.deployed.containsKey(chain)) {
        RsmId other = setup.other(chain);
        setup.read(chain).peer(other).ifPresent(peer -> setup.deployed.putIfAbsent(other, peer));
      }
    }
    setup.verify();
    setup.verifyOrigins(output);
    setup.requireEnoughGas();
    return setup;
  }

  /** Returns the destination, whose steps must come first, and the source. */
  public List<RsmId> poolChains() {
    return List.of(request.destination(), request.source());
  }

  private RsmId other(RsmId chain) {
    return chain.equals(request.source()) ? request.destination() : request.source();
  }

  private BridgeAddress sponsorOn(RsmId chain) throws IOException {
    return request.sponsors().on(chain).orElse(key.evmAddress());
  }

  private void findOwn(RsmId chain) throws IOException {
    Set<BridgeAddress> addresses =
        new LinkedHashSet<>(chains.file(chain).applications().gasPools());
    SetupSteps.createdEarlier(chains.wallet(chain, key)).ifPresent(addresses::add);
    for (BridgeAddress address : addresses) {
      Optional<PoolEnd> pool = PoolEnd.read(chains.open(chain), address);
      if (pool.isPresent()
          && pool.get().sponsor().equals(sponsorOn(chain))
          && deployed.put(chain, address) != null) {
        throw new Refusal(
            "the file of "
                + chainLabel(chain)
                + " lists several pools of this sponsor: remove all but one with `mallard gas-pool unlist`");
      }
    }
  }

  private PoolEnd read(RsmId chain) throws IOException {
    return read(chain, Objects.requireNonNull(deployed.get(chain)));
  }

  private PoolEnd read(RsmId chain, BridgeAddress address) throws IOException {
    return PoolEnd.read(chains.open(chain), address)
        .orElseThrow(() -> new Refusal(PoolEnd.describeForeign(chain, address)));
  }

  /**
   * Checks that the existing pools have the expected sponsors, and that neither is linked with a
   * third pool on the other's chain. The sponsor of a third pool would set the price of purchases
   * there, and so could take as much as the linked pool's payout limits allow.
   */
  private void verify() throws IOException {
    for (RsmId chain : deployed.keySet()) {
      PoolEnd pool = read(chain);
      requireSponsor(pool);
      Optional<BridgeAddress> peer = pool.peer(other(chain));
      if (peer.isPresent() && !peer.equals(Optional.ofNullable(deployed.get(other(chain))))) {
        throw new Refusal(
            ("the pool "
                    + pool.label()
                    + " is permanently linked with "
                    + Eip55.checksummed(peer.get()))
                + (", and not with the pool in the file of " + chainLabel(other(chain)))
                + ": remove one of them with `mallard gas-pool unlist`");
      }
    }
  }

  /**
   * Proves and describes the creation of the existing pools, and of their peers on known chains.
   */
  private void verifyOrigins(Consumer<String> output) throws IOException {
    List<PoolEnd> pools = new ArrayList<>();
    for (RsmId chain : deployed.keySet()) {
      PoolEnd pool = read(chain);
      pools.add(pool);
      for (Map.Entry<RsmId, BridgeAddress> peer : pool.peers().entrySet()) {
        if (chains.has(peer.getKey()) && !poolChains().contains(peer.getKey())) {
          pools.add(read(peer.getKey(), peer.getValue()));
        }
      }
    }
    for (BridgeAddress named : request.named()) {
      if (pools.stream().noneMatch(pool -> pool.address().equals(named))) {
        throw new Refusal(
            ("--pool " + Eip55.checksummed(named) + " is no pool of this sale: ")
                + "check that the chain files list it, and that it has this sponsor");
      }
    }
    for (PoolEnd pool : pools.stream().distinct().toList()) {
      Creation creation = Creation.of(pool);
      output.accept(
          "The existing pool " + pool.label() + " was " + creation.describe("sponsor") + ".");
      pool.describeLinks().forEach(peer -> output.accept("  It is linked with " + peer + "."));
      if (!request.named().contains(pool.address())) {
        pool.requireFirstSponsor(creation, List.of(sponsorOn(pool.id()), key.evmAddress()));
      }
    }
  }

  /**
   * Checks the sponsors of the pools on third chains that a pool is linked with, because purchases
   * there are paid from the same funds. Any account can deploy a pool, link it with its own, and
   * then hand it to the sponsor. Chains with caps of zero are skipped, since they can take nothing.
   */
  private void verifyOtherPeers(PoolEnd pool) throws IOException {
    for (Map.Entry<RsmId, BridgeAddress> peer : pool.peers().entrySet()) {
      RsmId remote = peer.getKey();
      if (!poolChains().contains(remote) && !pool.caps(remote).isZero()) {
        requireSponsor(read(remote, peer.getValue()));
      }
    }
  }

  /**
   * Refuses a new sale if the source's pool gives purchases a fixed gas limit that is too low for
   * the destination. This must be checked before the two pools are permanently linked.
   */
  private void requireEnoughGas() throws IOException {
    if (!deployed.containsKey(request.source())) {
      return;
    }
    PoolEnd source = read(request.source());
    PurchaseGas gas = PurchaseGas.read(source, chains.open(request.destination()));
    if (gas.isFixed() && gas.isShort() && source.offer(request.destination()).isEmpty()) {
      throw new Refusal(gas.describeShortfall());
    }
  }

  private void requireSponsor(PoolEnd pool) throws IOException {
    if (!pool.sponsor().equals(sponsorOn(pool.id()))) {
      throw new Refusal(
          ("the sponsor of the linked pool " + pool.label())
              + (" is " + Eip55.checksummed(pool.sponsor()))
              + (": if you control that account, add --sponsor " + pool.id() + "=ADDRESS"));
    }
  }

  /** Returns the pools that exist. */
  public Map<RsmId, BridgeAddress> pools() {
    return new LinkedHashMap<>(deployed);
  }

  /**
   * Plans the deployment of the missing pools. Each is added to its chain file as soon as it
   * exists.
   */
  public List<Plan> planDeployments(SetupSteps.Recorder listing) throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (RsmId chain : poolChains().stream().filter(one -> !deployed.containsKey(one)).toList()) {
      Wallet wallet = chains.wallet(chain, key);
      SetupSteps.requireCanCreate(wallet, "--sponsor");
      BridgeAddress sponsor = sponsorOn(chain);
      Address outbox = new Address(chains.file(chain).outbox().toHex());
      Address owner = new Address(sponsor.toHex());
      Step deploy =
          wallet.createOnce(
              "deploy a gas pool of the sponsor " + Eip55.checksummed(sponsor),
              wallet.creation("gas pool", GasPool.BINARY, List.of(outbox, owner)),
              address -> {
                BridgeAddress pool = BridgeAddress.fromHex(address);
                deployed.put(chain, pool);
                listing.record(chain, pool);
              });
      plans.add(wallet.plan(List.of(deploy)));
    }
    return plans;
  }

  /**
   * Verifies the pools, and returns the missing steps of each, whether or not the account is its
   * sponsor. The source's offer of an exchange rate is the very last step, so an existing offer
   * shows that the sale is set up.
   */
  public SequencedMap<PoolEnd, Plan> planSettings() throws IOException {
    verify();
    PoolEnd source = read(request.source());
    PoolEnd destination = read(request.destination());
    Optional<PoolEnd.Offer> offer = source.offer(destination.id());
    if (offer.isEmpty()) {
      verifyOtherPeers(destination);
      verifyOtherPeers(source);
    }
    Wallet payer = chains.wallet(destination.id(), key);
    List<Step> paying = new ArrayList<>(List.of(destination.link(payer, source)));
    PoolEnd.Caps present = destination.caps(source.id());
    // An exchange rate in the source's pool does not prove that the destination's pool is set up,
    // because a Safe can execute the source's batch first.
    if (offer.isEmpty() || (present.isZero() && destination.peer(source.id()).isEmpty())) {
      paying.add(destination.setCaps(payer, source.id(), request.caps()));
      paying.add(
          SetupSteps.funding(
              payer, destination.address(), destination::available, request.funds(), "the pool"));
    } else if (!present.equals(request.caps())) {
      throw new Refusal(
          "the sale exists, with caps of "
              + destination.describe(present)
              + ": change them with `mallard gas-pool caps`");
    }

    Wallet seller = chains.wallet(source.id(), key);
    List<Step> selling = new ArrayList<>(List.of(source.link(seller, destination)));
    PurchaseGas gas = PurchaseGas.read(source, destination.chain());
    if (!gas.isFixed()) {
      selling.addAll(gas.set(seller, ArrivalTarget.atLeast(gas.needed())));
    }
    if (offer.isEmpty()) {
      // The source's pool has one pair of limits, per purchase and per day, for the sales in both
      // directions. If a sale in the opposite direction exists, raising them would let that sale
      // pay out more, so they stay unchanged.
      if (destination.offer(source.id()).isEmpty()) {
        selling.add(source.setCaps(seller, destination.id(), priceCaps()));
      }
      selling.add(source.setOffer(seller, destination.id(), request.rate(), request.validity()));
    } else if (!offer.get().rate().equals(request.rate())) {
      throw new Refusal(
          "the sale exists, and offers "
              + source.describe(destination.id(), offer.get())
              + ": change it with `mallard gas-pool rate`");
    }
    SequencedMap<PoolEnd, Plan> plans = new LinkedHashMap<>();
    plans.put(destination, payer.plan(paying).remaining());
    plans.put(source, seller.plan(selling).remaining());
    plans.values().removeIf(plan -> plan.steps().isEmpty());
    return plans;
  }

  /**
   * Checks the finished pools, and passes warnings and undecided checks to {@code doubts}.
   *
   * @throws Refusal if something keeps purchases from working
   */
  public void requireWorking(Consumer<String> doubts) throws IOException {
    Set<String> problems = new LinkedHashSet<>();
    Set<String> others = new LinkedHashSet<>();
    for (RsmId chain : poolChains()) {
      PoolReport report = PoolReport.read(chains, read(chain), poolChains()::contains);
      problems.addAll(report.problems());
      others.addAll(report.unverified());
      others.addAll(report.warnings());
    }
    others.forEach(doubts);
    if (!problems.isEmpty()) {
      throw new Refusal("the pools are linked, but " + String.join("; ", problems));
    }
  }

  private PoolEnd.Caps priceCaps() {
    return new PoolEnd.Caps(
        price(request.caps().purchaseMax(), request.rate()).multiply(RATE_MARGIN),
        price(request.caps().dailyMax(), request.rate()).multiply(RATE_MARGIN));
  }

  /** Returns the price of an amount as the contract rounds it. */
  static BigInteger price(BigInteger amount, BigInteger rate) {
    return amount.multiply(rate).add(ONE_TOKEN).subtract(BigInteger.ONE).divide(ONE_TOKEN);
  }
}
