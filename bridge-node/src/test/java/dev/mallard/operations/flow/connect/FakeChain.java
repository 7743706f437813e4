package dev.mallard.operations.flow.connect;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.connect.Administrator;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.family.model.price.PriceBasis;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.family.model.trust.SetHistory;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.operations.flow.register.FakePlan;
import dev.mallard.operations.flow.register.FakeTokens;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A deployment in memory that has at most one remote chain. */
public final class FakeChain {
  public static final long TRUSTING_SECONDS = 1_000;

  public final List<String> steps = new ArrayList<>();
  public Currency currency = Currency.EVM;
  public GasCosts costs = new GasCosts(BigInteger.ONE, BigInteger.ZERO, 1);
  public SourceLimits.Backlog backlog = new SourceLimits.Backlog(1, false, TRUSTING_SECONDS);
  public List<Finding> objections = List.of();
  public Optional<Opening> opening = Optional.empty();
  public Optional<TrustedSet> held = Optional.empty();
  public Optional<BigInteger> price = Optional.empty();
  public boolean isAdmin = true;
  public boolean hasCouncil = true;
  public boolean isHandedOver;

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

  public Deployment view() {
    return FakePorts.of(Deployment.class, () -> {}, this, tokens);
  }

  public Instant time() {
    return Instant.ofEpochSecond(now);
  }

  public PriceBasis priceBasis(RsmId destination) {
    return new PriceBasis(price.isPresent(), price.orElse(BigInteger.ZERO), FeeShare.MOST);
  }

  /**
   * Returns the state of an Inbox that has accepted no entry. The fake needs no state for the
   * Outbox, because that is read only once the Inbox has accepted an entry.
   */
  public InboxStream stream(RsmId source) {
    return InboxStream.NONE;
  }

  public SetHistory setHistory(RsmId source) {
    return new SetHistory(Optional.empty(), Optional.of(BigInteger.ZERO));
  }

  public BridgeAddress address() {
    return address;
  }

  public RsmId id() {
    return id;
  }

  public ChainDescriptor file() {
    Optional<String> none = Optional.empty();
    Optional<String> symbol = currency.equals(Currency.EVM) ? none : Optional.of(currency.label());
    return new ChainFile(
            id,
            URI.create("http://unused.invalid"),
            outbox,
            address,
            address,
            address,
            1,
            List.of())
        .with(new ChainListing(Optional.empty(), none, symbol, none, Optional.empty()));
  }

  public List<Finding> check() {
    return List.of();
  }

  public List<Finding> checkSource(Deployment source) {
    return objections;
  }

  public boolean hasOpening() {
    return hasOpening;
  }

  public void requireCanOpen() {}

  public SourceLimits limitsTo(RsmId destination) {
    return new SourceLimits(
        id,
        validatorsMax,
        BundleLimits.V1,
        true,
        price.equals(Optional.of(BigInteger.ZERO)),
        backlog);
  }

  public BundleLimits fit(SourceLimits source) {
    return source.bundles();
  }

  public GasCosts gasCosts() {
    return costs;
  }

  public BigInteger epoch() {
    return BigInteger.valueOf(epoch);
  }

  public StakeTable finalSet() {
    return validatorSet(epoch()).orElseThrow().table();
  }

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

  public Optional<Opening> opening(RsmId destination) {
    return opening;
  }

  public boolean isOpenInFinalBlock(RsmId destination) {
    return opening.isPresent() && isFinal;
  }

  public Optional<TrustedSet> trustedSet(RsmId source) {
    return held;
  }

  public boolean isCapped(RsmId source, TrustedSet set, long genuineEnd) {
    return false;
  }

  public Planner planner() {
    return FakePorts.of(Planner.class, () -> {}, this, tokens);
  }

  public void refresh() {}

  public void requireChain() {}

  public FamilyTraits traits() {
    return FakePorts.family(currency, TokenRules.EVM);
  }

  public KeyStatus status(BridgeAddress key) {
    return new KeyStatus(
        bonds.containsKey(key), epoch > 0 && bonds.containsKey(key), /* hasLostStake= */ false);
  }

  public Plan beginFirstEpoch(Candidates reviewed) {
    return plan(
        "begin",
        epoch > 0,
        () -> {
          reviewed.all().stream()
              .filter(Candidates.Candidate::isExcluded)
              .forEach(candidate -> bonds.remove(candidate.key()));
          beginEpoch();
        });
  }

  public String account() {
    return "admin";
  }

  public boolean isAdmin() {
    return isAdmin;
  }

  public void requireUsable(Consumer<String> warnings) {}

  public List<String> describeStake(Set<BridgeAddress> excluded) {
    return List.of();
  }

  public Candidates candidates(Set<BridgeAddress> excluded, Set<BridgeAddress> admitted)
      throws IOException {
    if (epoch > 0) {
      return new Candidates(id, currency, List.of());
    }
    List<Candidates.Candidate> all = new ArrayList<>();
    bonds.forEach((key, stake) ->
        all.add(
            new Candidates.Candidate(
                key,
                stake,
                Optional.empty(),
                excluded.contains(key) || (!admitted.isEmpty() && !admitted.contains(key)))));
    Candidates candidates = new Candidates(id, currency, all);
    candidates.requireStake(BigInteger.ZERO);
    return candidates;
  }

  /** Begins an epoch with the current bonds. */
  void beginEpoch() {
    sets.put(++epoch, new TreeMap<>(bonds));
  }

  public Plan open(Deployment remote, BigInteger weiPerGas) throws IOException {
    ChainDescriptor file = remote.file();
    BridgeAddress named = remote.outbox().hasOpening() ? file.outbox() : BridgeAddress.ZERO;
    return plan(
        "open",
        opening.isPresent() || !hasOpening,
        () -> opening = Optional.of(new Opening(epoch(), named, file.inbox())));
  }

  public Plan register(Deployment remote, FirstSet set) {
    StakeTable table = set.validators().table();
    TrustedSet next =
        TrustedSet.of(
            BigInteger.valueOf(table.epoch().number()),
            BigInteger.valueOf(set.validators().endSeconds()),
            table);
    return plan(
        "register",
        false,
        () -> {
          held = Optional.of(next);
          if (opening.isEmpty()) {
            opening = Optional.of(new Opening(epoch(), BridgeAddress.ZERO, BridgeAddress.ZERO));
          }
        });
  }

  public long messageGas(Deployment remote, List<Candidates> sets) {
    return 925_200;
  }

  public Plan setFirstPrice(Deployment remote, BigInteger weiPerGas) {
    return plan("price", price.isPresent(), () -> price = Optional.of(weiPerGas));
  }

  public Administrator administrator() {
    return isHandedOver
        ? new Administrator.Contract()
        : new Administrator.Account(account(), /* mayBeMultisignature= */ false, hasCouncil);
  }

  public Optional<Planner.Council> council() {
    return hasCouncil ? Optional.of(this::handOver) : Optional.empty();
  }

  private Plan handOver() {
    return plan(
        "hand over",
        false,
        () -> {
          isAdmin = false;
          isHandedOver = true;
        });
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
