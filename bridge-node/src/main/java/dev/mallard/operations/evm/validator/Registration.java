package dev.mallard.operations.evm.validator;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.KeyProof;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.Sources;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.validator.BondPlan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.StakeLimits;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Plans the transactions of a validator's life cycle: the owner bonds stake for a bridge key,
 * rotates the key, resigns, and withdraws the bond. If a staking module holds the stake, the owner
 * is the validator's operator in that module, and no native tokens are bonded.
 */
public final class Registration implements RegistryPlanner {

  private final StakeRegistryReader reader;
  private final ContractViews views;
  private final ChainClient chain;
  private final Operator operator;
  private final Wallet owner;
  private final BridgeAddress key;

  /**
   * Creates a registration without sending a transaction.
   *
   * @param registry the address of the chain's StakeRegistry
   * @param owner the account that bonds the stake, and controls the bond from then on
   * @param key the address of the node's bridge key
   */
  public Registration(BridgeAddress registry, Wallet owner, BridgeAddress key) {
    this(registry, new Operator.Direct(owner), key);
  }

  /** Creates a registration whose calls reach the registry through the given operator. */
  public Registration(BridgeAddress registry, Operator operator, BridgeAddress key) {
    this.operator = operator;
    this.owner = operator.wallet();
    this.chain = owner.chain();
    this.reader = new StakeRegistryReader(registry);
    this.views = ContractViews.latest(chain);
    this.key = key;
  }

  /**
   * Returns a plan that registers the key, or brings it back after it has left. For a key that is
   * already registered, the plan tops up the bond and updates the node's endpoint. Neither a new
   * endpoint nor a new owner needs stake in a module.
   *
   * @param signer the bridge key's signer, which proves possession of the key
   * @param bond the wanted total bond in wei, including any existing bond; ignored if a staking
   *     module holds the stake
   */
  @Override
  public Plan planJoin(BridgeSigner signer, Endpoint endpoint, BigInteger bond) throws IOException {
    if (!isRegistered()) {
      if (hasStakingModule()) {
        requireJoinable();
      }
      BigInteger paid = hasStakingModule() ? BigInteger.ZERO : bond;
      byte[] proof = proof(signer);
      Step register =
          new Step(
              "register " + key.toHex() + " at " + endpoint + describeBond(paid),
              400_000,
              this::isRegistered,
              bonding(
                      paid,
                      call(registry ->
                          registry.register(key.toHex(), endpoint.toString(), proof, paid)),
                      this::isRegistered)
                  .unlessPreempted(() ->
                      isRegistered() && bonded().compareTo(paid) >= 0 && hasEndpoint(endpoint)));
      return plan(paid, after(planRefresh(), register));
    }
    if (isReplaced()) {
      throw replacedKeyError();
    }
    List<Step> refresh = planRefresh();
    Step updateEndpoint =
        new Step(
            "set the node's endpoint in the registry to " + endpoint,
            () -> hasEndpoint(endpoint),
            transaction(
                BigInteger.ZERO,
                call(registry -> registry.updateEndpoint(key.toHex(), endpoint.toString()))));
    Optional<BigInteger> tooLittle =
        hasStakingModule() ? tooLittleStake(refresh) : Optional.empty();
    if (tooLittle.isPresent()) {
      boolean isLossRecorded = isListed() && bonded().signum() == 0;
      if (!isLossRecorded && operator.planSetup().isEmpty()) {
        throw tooLittleStakeError(tooLittle.get());
      }
      return plan(BigInteger.ZERO, List.of(updateEndpoint));
    }
    BigInteger before = bonded();
    BigInteger missing =
        hasStakingModule() ? BigInteger.ZERO : bond.subtract(before).max(BigInteger.ZERO);
    Step.Check hasStake =
        () ->
            isListed()
                && (hasStakingModule()
                    ? bonded().signum() > 0 && bonded().equals(moduleStake())
                    : bonded().compareTo(bond) >= 0);
    Step add =
        new Step(
            (isListed() ? "update the stake of " + key.toHex() : "rejoin with " + key.toHex())
                + describeBond(missing),
            200_000,
            // Updating the stake module may change the stake, so while that is planned, this step
            // counts as needed.
            () -> refresh.isEmpty() && hasStake.holds(),
            bonding(
                    missing,
                    call(registry -> registry.addStake(key.toHex(), missing)),
                    () -> bonded().compareTo(before) > 0)
                .unlessPreempted(hasStake));
    return plan(missing, after(refresh, add, updateEndpoint));
  }

  @Override
  public void requireUnused(BridgeAddress candidate, Consumer<String> progress) throws IOException {
    if (!withKey(candidate).isRegistered()) {
      new KeyReuse(chain, reader.contract(), progress).requireSafe(candidate);
    }
  }

  /** Returns the same owner's membership for another key. */
  private Registration withKey(BridgeAddress other) {
    return new Registration(reader.contract(), operator, other);
  }

  private static List<Step> after(List<Step> first, Step... steps) {
    return Stream.concat(first.stream(), Stream.of(steps)).toList();
  }

  /** Returns a plan of the steps, after those that the operator needs first. */
  private Plan plan(BigInteger value, List<Step> steps) {
    return new Plan(
        owner, value, Stream.concat(operator.planSetup().stream(), steps.stream()).toList());
  }

  /**
   * Returns the steps that update the stake module's copy of the chain's validator list, if it has
   * one.
   */
  private List<Step> planRefresh() throws IOException {
    Optional<StakeModule> module = StakeModule.of(views, reader);
    return module.isEmpty() ? List.of() : module.get().planRefresh(owner);
  }

  /**
   * Throws if the stake module would not let the operator register this key: it does not answer, it
   * has too little stake for the operator, or the operator has another key or is tombstoned.
   */
  private void requireJoinable() throws IOException {
    BridgeAddress bound = views.read(reader.keyOf(operator.address()));
    if (bound.equals(StakeRegistryReader.NOBODY)) {
      throw new IOException(
          "this validator is tombstoned (permanently excluded), because one of its bridge keys"
              + " attested to a message that its chain never sent");
    }
    if (!bound.equals(BridgeAddress.ZERO)) {
      throw new IOException(
          "this validator already backs the bridge key "
              + bound.toHex()
              + ", and can back only one: replace it with `mallard validator rotate-key`");
    }
    requireModuleStake(planRefresh());
  }

  /**
   * Returns whether the key's stake in the stake module has fallen below the minimum, and the
   * registry has not recorded that loss yet.
   */
  @Override
  public boolean hasUnrecordedLoss() throws IOException {
    return hasStakingModule()
        && isListed()
        && bonded().signum() > 0
        && tooLittleStake(planRefresh()).isPresent();
  }

  private void requireModuleStake(List<Step> refresh) throws IOException {
    Optional<BigInteger> tooLittle = tooLittleStake(refresh);
    if (tooLittle.isPresent()) {
      throw tooLittleStakeError(tooLittle.get());
    }
  }

  /** Returns the operator's stake in the refreshed stake module, if it is below the minimum. */
  private Optional<BigInteger> tooLittleStake(List<Step> refresh) throws IOException {
    // While an update of the module is planned, it still shows the validator list from before the
    // chain's last vote, so the newest block header is checked instead.
    if (!refresh.isEmpty()) {
      return isMissingFromHeader() ? Optional.of(BigInteger.ZERO) : Optional.empty();
    }
    BigInteger stake = moduleStake();
    return stake.compareTo(bondMin()) < 0 ? Optional.of(stake) : Optional.empty();
  }

  /** Returns whether the newest block has a QBFT header that omits the operator's validator. */
  private boolean isMissingFromHeader() throws IOException {
    return operator instanceof AuthorizedOperator account
        && Sources.isMissingFromHeader(chain, account.validator());
  }

  private IOException tooLittleStakeError(BigInteger stake) throws IOException {
    StakeModule module = StakeModule.of(views, reader).orElseThrow();
    if (operator instanceof AuthorizedOperator account) {
      Optional<String> exclusion = module.exclusionOf(account.validator());
      if (exclusion.isPresent()) {
        return new IOException(exclusion.get());
      }
    }
    Source source = module.source();
    return new IOException(
        (operator instanceof AuthorizedOperator account
                ? "validator " + account.validator().toHex()
                : "operator " + operator.address().toHex())
            + " has a weight of "
            + source.format(stake, chain.currency())
            + " in "
            + source.describe()
            + ", and "
            + source.format(bondMin(), chain.currency())
            + " is needed: only an active validator of the chain can join");
  }

  /**
   * Returns how much of the wanted bond the registry accepts now.
   *
   * @param outlook the result of {@link OutlookReader#read}, with this registration's key passed as
   *     {@code own}
   * @param bond the wanted total bond in wei, including any existing bond
   * @throws IOException if the owner needs the administrator's admission, or if another key has
   *     replaced this key
   */
  @Override
  public BondPlan bondPlan(EpochOutlook outlook, BigInteger bond) throws IOException {
    EpochOutlook.Member own = outlook.member(key).orElseThrow();
    if (isRegistered() && isReplaced()) {
      throw replacedKeyError();
    }
    long leftFrom = views.read(reader.leftFrom(key)).longValueExact();
    boolean isTopUp = !hasStakingModule() && bond.compareTo(own.bonded()) > 0;
    boolean bringsStake =
        outlook.traits().exemptsReturningBonds()
            ? isTopUp || (!own.isListed() && leftFrom <= outlook.epoch())
            : !own.isListed() && own.stakeBehind().signum() == 0;
    if (outlook.epoch() > 0
        && bringsStake
        && outlook.limits().filter(StakeLimits::needsAdmission).isPresent()
        && !views.read(reader.isAdmitted(operator.address()))) {
      boolean hasCouncil = DeployedChain.hasCouncil(reader.contract(), chain);
      throw new IOException(
          chainLabel(chain.chainId())
              + " accepts only owners that its administrator has admitted: ask "
              + (hasCouncil
                  ? "its validators for `mallard council propose"
                  : "the administrator for `mallard council call")
              + " StakeRegistry.admit "
              + operator.address().toHex()
              + " true`, and repeat this command once that call has executed");
    }
    long validatorsMax = views.read(reader.validatorsMax());
    return BondPlan.of(outlook, own, bond, bondMin(), validatorsMax, leftFrom);
  }

  private IOException replacedKeyError() {
    return new IOException(
        "another key has replaced "
            + key.toHex()
            + ": give the new key's node.toml with --config, or make a new key with `mallard"
            + " init`");
  }

  /**
   * Returns a plan that removes the key from the validator set at the end of the epoch. The bond
   * stays locked until the unbonding period ends.
   */
  @Override
  public Plan planLeave() throws IOException {
    requireRegistered();
    Step leave =
        new Step(
            "remove " + key.toHex() + " from the next epoch",
            () -> !isListed(),
            transaction(BigInteger.ZERO, call(registry -> registry.resign(key.toHex()))));
    return plan(BigInteger.ZERO, List.of(leave));
  }

  /**
   * Returns a plan that moves the bond to another bridge key. The old key still validates until the
   * epoch ends.
   *
   * @param next the new key, whose account pays for a heartbeat that it sends itself
   */
  @Override
  public Plan planKeyRotation(AccountKey next, EarlierRuns earlier) throws IOException {
    requireRegistered();
    String successor = next.evmAddress().toHex();
    Registration after = withKey(next.evmAddress());
    if (isReplaced()) {
      requireReplacedBy(after);
    } else if (after.isRegistered()) {
      throw new IOException(
          successor + " is already registered: make a new key with `mallard init --dir FOLDER`");
    } else if (!hasStakingModule() && !isListed()) {
      throw new IOException(key.toHex() + " has left: first rejoin with `mallard validator join`");
    }
    Wallet nextWallet = Wallet.open(chain, next, earlier);
    String label = "heartbeat";
    Step heartbeat =
        new Step(
                "send a heartbeat for " + successor,
                () ->
                    after.isRegistered()
                        || (nextWallet.history().executed(label).isPresent() && after.isAwake()),
                nextWallet.transaction(call(registry -> registry.awake())))
            .labelled(label);
    byte[] proof = proof(next.bridgeSigner());
    Step replace =
        new Step(
            "replace " + key.toHex() + " with " + successor,
            350_000,
            after::isRegistered,
            transaction(
                BigInteger.ZERO,
                call(registry -> registry.replaceKey(key.toHex(), successor, proof))));
    if (hasStakingModule() && !isListed() && !isReplaced()) {
      // The registry replaces only a key that is a candidate for future epochs. A former owner may
      // have made this key leave, so it rejoins first.
      requireModuleStake(List.of());
      Step rejoin =
          new Step(
              "rejoin with " + key.toHex(),
              200_000,
              this::isListed,
              transaction(
                  BigInteger.ZERO,
                  call(registry -> registry.addStake(key.toHex(), BigInteger.ZERO))));
      return plan(BigInteger.ZERO, List.of(heartbeat, rejoin, replace));
    }
    return plan(BigInteger.ZERO, List.of(heartbeat, replace));
  }

  private boolean isAwake() throws IOException {
    BigInteger since = ChainTime.newest(chain).subtract(views.read(reader.awakeSeconds()));
    return BigInteger.valueOf(views.read(reader.nodes(key)).awakeAt()).compareTo(since) > 0;
  }

  /**
   * Throws unless the given registration's key now holds the membership of this replaced key. If it
   * does, the command repeats a completed rotation.
   */
  private void requireReplacedBy(Registration successor) throws IOException {
    if (successor.isRegistered() && !successor.isReplaced()) {
      return;
    }
    String replaced = "another key has replaced " + key.toHex();
    if (!hasStakingModule()) {
      throw new IOException(
          replaced + ": give the current key with --old-key; `mallard validator status` lists it");
    }
    BridgeAddress current = views.read(reader.keyOf(operator.address()));
    if (current.equals(StakeRegistryReader.NOBODY)) {
      throw new IOException(replaced + ", and this validator is tombstoned (permanently excluded)");
    }
    throw new IOException(
        current.equals(BridgeAddress.ZERO)
            ? replaced
                + ", and was then deregistered: run `mallard validator join` with the new key's"
                + " node.toml"
            : replaced + ": to replace the current key, add --old-key " + current.toHex());
  }

  /** Plans to pay the bond of a key that has left back to its owner. */
  @Override
  public Plan planWithdrawal() throws IOException {
    Step withdraw =
        new Step(
            hasStakingModule()
                ? "deregister " + key.toHex() + ", so that its operator may register another key"
                : "withdraw the bond of " + key.toHex(),
            () -> !isRegistered(),
            transaction(BigInteger.ZERO, call(registry -> registry.withdraw(key.toHex()))));
    Step block = ChainTime.planBlockAt(owner, views.read(reader.bondFreeAt(key)));
    return plan(BigInteger.ZERO, List.of(block, withdraw));
  }

  /**
   * Returns a plan that tops up a bridge key's account, which pays for the node's deliveries, to
   * the given balance.
   */
  @Override
  public Plan planFunding(BridgeAddress funded, BigInteger wei) throws IOException {
    Step fund = owner.topUp(funded, wei, funded.toHex() + ", which pays for deliveries");
    return owner.plan(List.of(fund));
  }

  private String describeBond(BigInteger wei) {
    return wei.signum() == 0 ? "" : ", and bond " + chain.currency().exact(wei);
  }

  /**
   * Returns a call of the registry that may post a bond. An owner that posts one always calls the
   * registry directly.
   *
   * @param hasRisen whether another command has bonded since planning; the call then fails without
   *     paying
   */
  private Work bonding(BigInteger wei, EncodedCall call, Step.Check hasRisen) {
    return wei.signum() == 0
        ? transaction(wei, call)
        : owner.raising("the bond", hasRisen, owner.transaction(call, wei));
  }

  private Work transaction(BigInteger value, EncodedCall call) {
    return operator.transaction(call, value);
  }

  private EncodedCall call(EncodedCall.Selection<StakeRegistry> function) {
    return EncodedCall.toRegistry(reader.contract(), function);
  }

  /** Returns the registry's minimum bond. */
  public BigInteger bondMin() throws IOException {
    return views.read(reader.bondMin());
  }

  /**
   * Returns whether a staking module holds the stake, in which case nothing is bonded in the
   * registry.
   */
  public boolean hasStakingModule() throws IOException {
    return !views.read(reader.stakeModule()).equals(BridgeAddress.ZERO);
  }

  /** Returns the owner's stake in the staking module, in wei. */
  private BigInteger moduleStake() throws IOException {
    StakeModule module = StakeModule.of(views, reader).orElseThrow();
    return operator
        .stakeIn(module)
        .orElseThrow(() ->
            new IOException(
                "the registry reads stake from "
                    + module.source().describe()
                    + ", which does not answer on "
                    + chainLabel(chain.chainId())
                    + ": ask the chain's administrator to check the deployment"));
  }

  private boolean isReplaced() throws IOException {
    return hasStakingModule()
        ? !views.read(reader.keyOf(operator.address())).equals(key)
        : bonded().signum() == 0;
  }

  /**
   * Returns the key's bond, or the stake that the registry has recorded from the staking module, in
   * wei. The amount remains after the key has left.
   */
  public BigInteger bonded() throws IOException {
    return views.read(reader.links(key)).stake();
  }

  /** Returns whether the key is a candidate for future epochs. */
  private boolean isListed() throws IOException {
    return views.read(reader.links(key)).isListed();
  }

  private byte[] proof(BridgeSigner signer) {
    byte[] text =
        KeyProof.text(
            new RsmId(chain.chainId()), reader.contract(), operator.address(), signer.address());
    return signer.sign(text).compact().toArray();
  }

  /**
   * Returns whether this owner has already registered the key.
   *
   * @throws IOException if another account has registered the key, or the key is tombstoned
   */
  public boolean isRegistered() throws IOException {
    BridgeAddress registrant = views.read(reader.ownerOf(key));
    if (registrant.equals(BridgeAddress.ZERO)) {
      return false;
    }
    if (registrant.equals(StakeRegistryReader.NOBODY)) {
      throw new IOException(
          key.toHex()
              + " is tombstoned (permanently excluded) because it attested to a message that its"
              + " chain never sent"
              + (hasStakingModule() ? "" : ": make a new key with `mallard init`"));
    }
    if (!registrant.equals(operator.address())) {
      throw new IOException(
          "account "
              + registrant.toHex()
              + " has registered this bridge key: give its key with --key, or use --export");
    }
    return true;
  }

  private void requireRegistered() throws IOException {
    if (!isRegistered()) {
      throw new IOException(
          key.toHex()
              + " is not a validator of "
              + chainLabel(chain.chainId())
              + ": `mallard validator status` lists the validators");
    }
  }

  private boolean hasEndpoint(Endpoint endpoint) throws IOException {
    return views.read(reader.listings()).stream()
        .anyMatch(listing ->
            listing.member().key().equals(key) && listing.endpoint().equals(endpoint.toString()));
  }
}
