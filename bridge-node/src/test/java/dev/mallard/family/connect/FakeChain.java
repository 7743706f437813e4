package dev.mallard.family.connect;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.spi.Notation;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.price.Price;
import dev.mallard.family.register.FakePlan;
import dev.mallard.family.register.FakeTokens;
import dev.mallard.family.register.TokenAdmin;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A deployment in memory that has at most one remote chain. */
public final class FakeChain implements ChainView, ConnectionSide {
  public static final long TRUSTING_SECONDS = 1_000;

  public final List<String> steps = new ArrayList<>();
  public Currency currency = Currency.EVM;
  public GasCosts costs = new GasCosts(BigInteger.ONE, BigInteger.ZERO, 1);
  public SourceLimits.Backlog backlog = new SourceLimits.Backlog(1, false, TRUSTING_SECONDS);
  public List<Finding> objections = List.of();
  public Optional<ChainView.Opening> opening = Optional.empty();
  public Optional<HeldSet> held = Optional.empty();
  public Optional<BigInteger> price = Optional.empty();
  public boolean isAdmin = true;
  public boolean hasCouncil = true;
  public boolean isHandedOver;
  public boolean admitsKeys;
  public boolean hasOpening = true;
  public int validatorsMax = 100;
  public long epoch;
  public long oldestStoredEpoch = 1;
  public long now;
  public BridgeAddress outbox = BridgeAddress.fromHex("0x" + "b0".repeat(20));

  public final FakeTokens tokens;
  final Map<BridgeAddress, BigInteger> bonds = new TreeMap<>();
  boolean isFinal = true;
  private final Map<Long, Map<BridgeAddress, BigInteger>> sets = new TreeMap<>();
  private final RsmId id;
  private final BridgeAddress address;

  public FakeChain(long id) {
    this.id = new RsmId(id);
    this.address = this.id.asAddress();
    this.tokens = new FakeTokens(id);
    bonds.put(address, BigInteger.ONE);
  }

  @Override
  public RsmId id() {
    return id;
  }

  @Override
  public ChainView view() {
    return this;
  }

  @Override
  public ChainDescriptor descriptor() {
    return new ChainFile(
        id, URI.create("http://unused.invalid"), outbox, address, address, address, 1, List.of());
  }

  @Override
  public Notation notation() {
    return Notation.HEX;
  }

  @Override
  public Currency currency() {
    return currency;
  }

  @Override
  public BigInteger now() {
    return BigInteger.valueOf(now);
  }

  @Override
  public List<Finding> checkDeployment() {
    return List.of();
  }

  @Override
  public List<Finding> checkSource(ChainView source) {
    return objections;
  }

  @Override
  public boolean hasOpening() {
    return hasOpening;
  }

  @Override
  public void requireCanOpen() {}

  @Override
  public SourceLimits limitsTo(RsmId destination) {
    return new SourceLimits(id, validatorsMax, BundleLimits.V1, true, backlog);
  }

  @Override
  public BundleLimits fit(SourceLimits source) {
    return source.bundles();
  }

  @Override
  public GasCosts gasCosts() {
    return costs;
  }

  @Override
  public BigInteger epoch() {
    return BigInteger.valueOf(epoch);
  }

  @Override
  public StakeTable finalSet() {
    return validatorSet(epoch()).orElseThrow().table();
  }

  @Override
  public Optional<NamedTable> validatorSet(BigInteger number) {
    if (number.longValue() < oldestStoredEpoch || number.longValue() > epoch) {
      return Optional.empty();
    }
    Map<BridgeAddress, BigInteger> set =
        sets.getOrDefault(number.longValue(), Map.of(address, number));
    List<Validator> members = new ArrayList<>();
    set.forEach((key, units) -> members.add(new Validator(members.size(), key, new Stake(units))));
    Stake stake = new Stake(set.values().stream().reduce(BigInteger.ZERO, BigInteger::add));
    StakeTable table =
        new StakeTable(id, new Epoch(number.longValue()), members, FaultModel.bft(stake));
    return Optional.of(new NamedTable(table, number.longValue() * TRUSTING_SECONDS));
  }

  @Override
  public Optional<ChainView.Opening> opening(RsmId destination) {
    return opening;
  }

  @Override
  public boolean isOpenInFinalBlock(RsmId destination) {
    return opening.isPresent() && isFinal;
  }

  @Override
  public boolean hasPrice(RsmId destination) {
    return price.isPresent();
  }

  @Override
  public boolean isFree(RsmId destination) {
    return price.equals(Optional.of(BigInteger.ZERO));
  }

  @Override
  public ChainView.Position sent(RsmId destination) {
    return ChainView.Position.START;
  }

  @Override
  public Optional<Hash32> accumulatorAt(RsmId destination, long count) {
    return Optional.empty();
  }

  @Override
  public ChainView.Position accepted(RsmId source) {
    return ChainView.Position.START;
  }

  @Override
  public Optional<HeldSet> heldSet(RsmId source) {
    return held;
  }

  @Override
  public boolean isCapped(RsmId source, HeldSet set, long genuineEnd) {
    return false;
  }

  @Override
  public Optional<BigInteger> raisedCap(RsmId source) {
    return Optional.empty();
  }

  @Override
  public Optional<BigInteger> replacements(RsmId source) {
    return Optional.of(BigInteger.ZERO);
  }

  @Override
  public BridgeAddress tokenBridge() {
    return address;
  }

  @Override
  public BridgeAddress boundBridge(RsmId remote) {
    return tokens.peer(remote).orElse(BridgeAddress.ZERO);
  }

  @Override
  public void close() {}

  @Override
  public String account() {
    return "admin";
  }

  @Override
  public boolean isAdmin() {
    return isAdmin;
  }

  @Override
  public void preflight(Consumer<String> warnings) {}

  @Override
  public List<String> describeStake(Set<BridgeAddress> excluded) {
    return List.of();
  }

  @Override
  public boolean isRegistered(BridgeAddress key) {
    return bonds.containsKey(key);
  }

  @Override
  public boolean isActive(BridgeAddress key) {
    return epoch > 0 && isRegistered(key);
  }

  @Override
  public boolean admitsKeys() {
    return admitsKeys;
  }

  @Override
  public Candidates candidates(ConnectionTerms terms) throws IOException {
    if (epoch > 0) {
      return new Candidates(id, currency, List.of());
    }
    List<Candidates.Candidate> all = new ArrayList<>();
    bonds.forEach((key, stake) ->
        all.add(
            new Candidates.Candidate(
                key, stake, Optional.empty(), terms.excluded().contains(key))));
    Candidates candidates = new Candidates(id, currency, all);
    candidates.requireStake(BigInteger.ZERO);
    return candidates;
  }

  /** Begins an epoch with the current bonds. */
  void beginEpoch() {
    sets.put(++epoch, new TreeMap<>(bonds));
  }

  @Override
  public Activation planFirstEpoch(ConnectionTerms terms) throws IOException {
    return new Activation(
        candidates(terms),
        plan(
            "begin",
            epoch > 0,
            () -> {
              bonds.keySet().removeAll(terms.excluded());
              beginEpoch();
            }));
  }

  @Override
  public BigInteger weiPerGasMax() {
    return Price.WEI_PER_GAS_MAX;
  }

  @Override
  public Plan planOpening(ChainView remote, BigInteger weiPerGas) throws IOException {
    ChainDescriptor file = remote.descriptor();
    BridgeAddress named = remote.hasOpening() ? file.outbox() : BridgeAddress.ZERO;
    return plan(
        "open",
        opening.isPresent() || !hasOpening,
        () -> opening = Optional.of(new ChainView.Opening(epoch(), named, file.inbox())));
  }

  @Override
  public Plan planRegistration(ChainView remote, Stages.FirstSet set) {
    StakeTable table = set.validators().table();
    HeldSet next =
        new HeldSet(
            BigInteger.valueOf(table.epoch().number()),
            BigInteger.valueOf(set.validators().endSeconds()),
            HeldSet.Members.of(table));
    return plan(
        "register",
        false,
        () -> {
          held = Optional.of(next);
          if (opening.isEmpty()) {
            opening =
                Optional.of(new ChainView.Opening(epoch(), BridgeAddress.ZERO, BridgeAddress.ZERO));
          }
        });
  }

  @Override
  public long messageGas(ChainView remote, List<Candidates> sets) {
    return 925_200;
  }

  @Override
  public Plan planPrice(ChainView remote, BigInteger weiPerGas) {
    return plan("price", price.isPresent(), () -> price = Optional.of(weiPerGas));
  }

  @Override
  public TokenAdmin tokens() {
    return tokens;
  }

  @Override
  public Administrator administrator() {
    return isHandedOver
        ? new Administrator.Contract()
        : new Administrator.Account(account(), /* mayBeMultisignature= */ false, hasCouncil);
  }

  @Override
  public boolean hasCouncil() {
    return hasCouncil;
  }

  @Override
  public Plan planHandOver() {
    return plan(
        "hand over",
        false,
        () -> {
          isAdmin = false;
          isHandedOver = true;
        });
  }

  @Override
  public void requireLedger(NamedTable ledger) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Plan planLedger(NamedTable ledger, BigInteger weiPerGas) {
    throw new UnsupportedOperationException();
  }

  private Plan plan(String step, boolean isDone, Runnable effect) {
    return FakePlan.of(
        step,
        () -> isDone,
        () -> {
          steps.add(step);
          effect.run();
        });
  }
}
