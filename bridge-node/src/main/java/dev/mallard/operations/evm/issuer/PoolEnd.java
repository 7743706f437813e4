package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.GasPoolReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.config.input.Eip55;
import dev.mallard.contracts.GasPool;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.route.GasPoolContract;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** A gas pool's contract on one chain, with verified code, and its sponsor when it was read. */
public record PoolEnd(DeployedChain chain, BridgeAddress address, BridgeAddress sponsor) {

  /**
   * The most that the pool pays for one purchase, and in one day, for its sales with one other
   * chain. Both are in this chain's wei.
   */
  public record Caps(BigInteger purchaseMax, BigInteger dailyMax) {
    boolean isZero() {
      return purchaseMax.signum() == 0;
    }

    /** Returns whether replacing the present caps by these lets more be paid. */
    public boolean loosens(Caps present) {
      return !isZero()
          && (purchaseMax.compareTo(present.purchaseMax) > 0
              || dailyMax.compareTo(present.dailyMax) > 0);
    }
  }

  /**
   * The offer of another chain's native token.
   *
   * @param rate the price of one whole token, in this chain's wei
   */
  public record Offer(BigInteger rate, Instant expiresAt) {}

  /** Returns empty if the address is not a release's gas pool on the chain's Outbox. */
  public static Optional<PoolEnd> read(DeployedChain chain, BridgeAddress address)
      throws IOException {
    GasPoolContract pool = new GasPoolContract(chain, address);
    return pool.isGenuine()
        ? Optional.of(new PoolEnd(chain, address, pool.sponsor()))
        : Optional.empty();
  }

  /** Returns the genuine pools that a chain's file lists. */
  public static List<PoolEnd> listed(DeployedChain chain) throws IOException {
    List<PoolEnd> pools = new ArrayList<>();
    for (BridgeAddress address : chain.file().applications().gasPools()) {
      read(chain, address).ifPresent(pools::add);
    }
    return pools;
  }

  public static String describeForeign(RsmId chain, BridgeAddress address) {
    return Eip55.checksummed(address)
        + " on "
        + chainLabel(chain)
        + " is not a release's gas pool for that chain's Outbox";
  }

  public RsmId id() {
    return chain.id();
  }

  public String label() {
    return Eip55.checksummed(address) + " on " + chainLabel(id());
  }

  /** Returns this pool's counterpart on each chain that the bridge connects with this chain. */
  public SequencedMap<RsmId, BridgeAddress> peers() throws IOException {
    SequencedMap<RsmId, BridgeAddress> peers = new LinkedHashMap<>();
    for (BigInteger number : chain.connectedChains(chain.outboxReader())) {
      if (number.signum() > 0 && number.bitLength() < Long.SIZE) {
        RsmId remote = new RsmId(number.longValue());
        peer(remote).ifPresent(peer -> peers.put(remote, peer));
      }
    }
    return peers;
  }

  /**
   * Describes each pool on another chain that this pool is linked with. Unlike {@link #peers}, it
   * includes chains that the bridge does not connect yet.
   */
  List<String> describeLinks() throws IOException {
    return chain.events(address, GasPool.PEERSET_EVENT).all().stream()
        .map(GasPoolReader.PEER_SET::decode)
        .map(link -> Eip55.checksummed(link.pool()) + " on " + chainLabel(link.chain()))
        .toList();
  }

  /**
   * Refuses a pool whose first sponsor is not one of the accounts in {@code own}. That sponsor may
   * have permanently linked it with pools of its own on other chains.
   */
  public void requireFirstSponsor(Creation creation, List<BridgeAddress> own) throws Refusal {
    if (!own.contains(creation.firstOwner())) {
      throw new Refusal(
          creation.describeHandOver("the pool " + label(), "sponsor")
              + (". If you trust that account and those links, add --pool " + address.toHex())
              + (". Otherwise run `mallard gas-pool unlist "
                  + address.toHex()
                  + " --at "
                  + id()
                  + "`"));
    }
  }

  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return new GasPoolContract(chain, address).peer(remote);
  }

  public Caps caps(RsmId remote) throws IOException {
    var caps = chain.read(reader().caps(number(remote)));
    return new Caps(caps.purchaseMax(), caps.dailyMax());
  }

  /** Returns the offer, also if it has expired, or empty if none was ever set. */
  public Optional<Offer> offer(RsmId destination) throws IOException {
    var offer = chain.read(reader().offers(number(destination)));
    return offer.expiresAt().signum() == 0
        ? Optional.empty()
        : Optional.of(new Offer(offer.rate(), ChainTime.instant(offer.expiresAt())));
  }

  long arrivalGas(RsmId destination) throws IOException {
    return new GasPoolContract(chain, address).arrivalGas(destination);
  }

  boolean hasFixedArrivalGas() throws IOException {
    return new GasPoolContract(chain, address).hasFixedArrivalGas();
  }

  public BigInteger available() throws IOException {
    return chain.read(reader().available());
  }

  boolean isPaused() throws IOException {
    return chain.read(reader().isPaused());
  }

  Instant now() throws IOException {
    return ChainTime.instant(ChainTime.now(chain.chain()));
  }

  Step link(Wallet wallet, PoolEnd other) {
    return new Step(
            "link the pool with " + chainLabel(other.id()),
            () -> peer(other.id()).isPresent(),
            wallet.transaction(
                EncodedCall.toGasPool(
                    address, pool -> pool.link(number(other.id()), other.address.toHex()))))
        .permanent("the pool trusts " + other.label());
  }

  public Step setCaps(Wallet wallet, RsmId remote, Caps wanted) {
    return new Step(
        "set the caps for " + chainLabel(remote) + " to " + describe(wanted),
        () -> caps(remote).equals(wanted),
        wallet.transaction(
            EncodedCall.toGasPool(
                address,
                pool -> pool.setCaps(number(remote), wanted.purchaseMax(), wanted.dailyMax()))));
  }

  Step setArrivalGas(Wallet wallet, RsmId destination, long gas) {
    return new Step(
        "give each purchase " + gas + " gas on " + chainLabel(destination),
        () -> arrivalGas(destination) == gas,
        wallet.transaction(
            EncodedCall.toGasPool(
                address,
                pool -> pool.setArrivalGas(number(destination), BigInteger.valueOf(gas)))));
  }

  public String describe(Caps caps) {
    return chain.currency().exact(caps.purchaseMax())
        + " a purchase and "
        + chain.currency().exact(caps.dailyMax())
        + " a day";
  }

  /**
   * Returns a step that offers an exchange rate for some time from now. It is skipped while the
   * same rate has over half of that time left, so that running the command from a timer sends few
   * transactions.
   */
  public Step setOffer(Wallet wallet, RsmId destination, BigInteger rate, Duration validity)
      throws IOException {
    Instant renewal = now().plus(validity.dividedBy(2));
    String label = "offer " + destination + " ";
    // An earlier run's expiry is reused, so that a repeated export plans the same call while the
    // Safe's owners are still signing it.
    Instant expiry =
        wallet
            .history()
            .newest(label)
            .map(earlier ->
                Instant.ofEpochSecond(Long.parseLong(earlier.label().substring(label.length()))))
            .filter(renewal::isBefore)
            .orElse(now().plus(validity));
    Step.Check isDone =
        () -> {
          Instant latest = now().plus(validity);
          return offer(destination)
              .filter(set ->
                  set.rate().equals(rate)
                      && set.expiresAt().isAfter(renewal)
                      && !set.expiresAt().isAfter(latest))
              .isPresent();
        };
    var call =
        EncodedCall.toGasPool(
            address,
            pool ->
                pool.setOffer(
                    number(destination), rate, BigInteger.valueOf(expiry.getEpochSecond())));
    return new Step(
            "sell " + describe(destination, new Offer(rate, expiry)),
            isDone,
            wallet.transaction(call))
        .labelled(label + expiry.getEpochSecond());
  }

  /** Describes an offer, as in "the native token of chain 2 for 0.5 ETH each, until …". */
  public String describe(RsmId destination, Offer offer) {
    return "the native token of "
        + chainLabel(destination)
        + " for "
        + chain.currency().exact(offer.rate())
        + " each, until "
        + offer.expiresAt();
  }

  public Step setPaused(Wallet wallet, boolean isPaused) {
    return new Step(
        (isPaused ? "pause" : "resume") + " the pool's sales, payouts and refunds",
        () -> isPaused() == isPaused,
        wallet.transaction(EncodedCall.toGasPool(address, pool -> pool.setPaused(isPaused))));
  }

  public Step setSponsor(Wallet wallet, BridgeAddress successor) {
    return new Step(
            "make " + Eip55.checksummed(successor) + " the pool's sponsor",
            () -> chain.read(reader().sponsor()).equals(successor),
            wallet.transaction(
                EncodedCall.toGasPool(address, pool -> pool.setSponsor(successor.toHex()))))
        .permanent("the present sponsor gives up the pool and its funds");
  }

  /** Returns a plan that pays into the pool, each time that it runs. */
  public Plan planFunding(Wallet wallet, BigInteger wei) {
    Step step =
        new Step(
            "send "
                + chain.currency().exact(wei)
                + " to the gas pool of the sponsor "
                + Eip55.checksummed(sponsor),
            wallet.call(address.toHex(), wei, "0x").endingBatch());
    return new Plan(wallet, wei, List.of(step.paying("fund " + wei + " " + address.toHex())));
  }

  /** Returns a plan that pays out of the pool, each time that it runs. */
  public Plan planWithdrawal(Wallet wallet, BridgeAddress to, BigInteger wei) {
    Step step =
        new Step(
            "withdraw "
                + chain.currency().exact(wei)
                + " from the gas pool to "
                + Eip55.checksummed(to),
            wallet.transaction(
                EncodedCall.toGasPool(address, pool -> pool.withdraw(to.toHex(), wei))));
    return wallet.plan(
        List.of(step.paying("withdraw " + wei + " " + address.toHex() + " " + to.toHex())));
  }

  private GasPoolReader reader() {
    return new GasPoolReader(address);
  }

  static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }
}
