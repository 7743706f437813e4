package dev.mallard.evm.validator;

import static dev.mallard.chain.evm.ContractsFeature.RETURNING_BONDS;
import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.askAddress;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.BridgeSigner;
import dev.mallard.chain.evm.KeyProof;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.config.Amounts;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * What makes a bridge key a validator, and ends that: its owner bonds stake for it, gives the bond
 * another key, leaves, and is paid back. Where a staking module holds the stake, the owner is its
 * operator there, and no native tokens move.
 */
public final class Registration {
  private final StakeRegistry registry;
  private final ChainClient chain;
  private final Wallet owner;
  private final BridgeAddress key;

  /**
   * @param registry the chain's StakeRegistry
   * @param owner who bonds, and decides about the bond from then on
   * @param key the node's bridge key
   */
  public Registration(BridgeAddress registry, Wallet owner, BridgeAddress key) {
    this.chain = owner.chain();
    this.registry = chain.load(StakeRegistry::load, registry.toHex());
    this.owner = owner;
    this.key = key;
  }

  /**
   * Registers the key, or brings it back after it has left. Who is there already bonds what is
   * missing, and the registry learns where the node is now.
   *
   * @param signer of the key, which agrees to be registered
   * @param bond wei, with those that are bonded already; nothing where a staking module holds them
   */
  public TransactionPlan joining(BridgeSigner signer, Endpoint endpoint, BigInteger bond)
      throws IOException {
    if (!isRegistered()) {
      BigInteger paid = isStakeElsewhere() ? BigInteger.ZERO : bond;
      byte[] proof = proof(signer);
      Step register =
          new Step(
              "register " + key.toHex() + " at " + endpoint + bonding(paid),
              400_000,
              this::isRegistered,
              transaction(paid, registry.register(key.toHex(), endpoint.toString(), proof, paid)));
      return new TransactionPlan(owner, paid, List.of(register));
    }
    if (isReplaced()) {
      throw replaced();
    }
    BigInteger wanted = isStakeElsewhere() ? stakeElsewhere() : bond;
    BigInteger missing =
        isStakeElsewhere() ? BigInteger.ZERO : bond.subtract(bonded()).max(BigInteger.ZERO);
    Step add =
        new Step(
            (isListed()
                    ? "have more stake count for " + key.toHex()
                    : "let " + key.toHex() + " come back")
                + bonding(missing),
            200_000,
            () ->
                isListed()
                    && (isStakeElsewhere()
                        ? bonded().equals(wanted)
                        : bonded().compareTo(wanted) >= 0),
            transaction(missing, registry.addStake(key.toHex(), missing)));
    Step correct =
        new Step(
            "tell the registry that the node is at " + endpoint,
            80_000,
            () -> isKnownAt(endpoint),
            owner.transaction(registry, registry.updateEndpoint(key.toHex(), endpoint.toString())));
    return new TransactionPlan(owner, missing, List.of(add, correct));
  }

  /**
   * How much of a bond the registry takes now.
   *
   * @param outlook read with this key as its own
   * @param bond wei, with those that are bonded already
   * @throws IOException if the owner needs the administrator's admission
   */
  public BondPlan plan(EpochOutlook outlook, BigInteger bond) throws IOException {
    EpochOutlook.Member own = outlook.member(key).orElseThrow();
    if (isRegistered() && isReplaced()) {
      throw replaced();
    }
    long leftFrom = ask(registry.leftFrom(key.toHex())).longValueExact();
    boolean isTopUp = !isStakeElsewhere() && bond.compareTo(own.bonded()) > 0;
    boolean bringsStake =
        outlook.version().has(RETURNING_BONDS)
            ? isTopUp || (!own.isListed() && leftFrom <= outlook.epoch())
            : !own.isListed() && own.stakeBehind().signum() == 0;
    if (outlook.epoch() > 0
        && bringsStake
        && outlook.limits().filter(StakeLimits::needsAdmission).isPresent()
        && !ask(registry.isAdmitted(owner.address()))) {
      throw new IOException(
          "chain "
              + chain.chainId()
              + " takes only owners that its administrator has admitted: ask its validators for"
              + " `mallard council propose StakeRegistry.admit "
              + owner.address()
              + " true`, and repeat this command once that is carried out");
    }
    long places = ask(registry.validatorsMax()).longValueExact();
    return BondPlan.of(outlook, own, bond, bondMin(), places, leftFrom);
  }

  private IOException replaced() {
    return new IOException(
        "another key has replaced "
            + key.toHex()
            + ": name that one's node.toml with --config, or make a new key with `mallard init`");
  }

  /** Leaves with the end of the epoch; the bond stays for a while. */
  public TransactionPlan leaving() throws IOException {
    requireRegistered();
    Step leave =
        new Step(
            "take " + key.toHex() + " out of the next epoch",
            120_000,
            () -> !isListed(),
            owner.transaction(registry, registry.resign(key.toHex())));
    return owner.plan(List.of(leave));
  }

  /**
   * Gives the bond another bridge key. Until the epoch ends the old one still validates.
   *
   * @param next whose account has a balance: by a transaction of its own it shows that its node
   *     runs
   */
  public TransactionPlan replacement(BridgeKey next) throws IOException {
    requireRegistered();
    String successor = next.address().toHex();
    Registration after =
        new Registration(
            BridgeAddress.fromHex(registry.getContractAddress()), owner, next.address());
    if (after.isRegistered() && bonded().signum() > 0) {
      throw new IOException(
          successor + " is registered already: make a new key with `mallard init --dir FOLDER`");
    }
    Step awake =
        new Step(
            "say that the node of " + successor + " runs",
            50_000,
            after::isRegistered,
            () -> Wallet.open(chain, next).send(registry, BigInteger.ZERO, registry.awake()));
    byte[] proof = proof(next);
    Step replace =
        new Step(
            "let " + successor + " take the place of " + key.toHex(),
            350_000,
            after::isRegistered,
            owner.transaction(registry, registry.replaceKey(key.toHex(), successor, proof)));
    return owner.plan(List.of(awake, replace));
  }

  /** Pays the bond of who has left back to its owner. */
  public TransactionPlan withdrawal() throws IOException {
    Step withdraw =
        new Step(
            isStakeElsewhere()
                ? "forget " + key.toHex() + ", so that its operator may register another key"
                : "take back the bond of " + key.toHex(),
            100_000,
            () -> !isRegistered(),
            owner.transaction(registry, registry.withdraw(key.toHex())));
    Step block = ChainTime.reaching(owner, ask(registry.bondFreeAt(key.toHex())));
    return owner.plan(List.of(block, withdraw));
  }

  /** Fills the account that pays for the node's deliveries up to so many wei. */
  public TransactionPlan funding(BigInteger wei) throws IOException {
    String account = key.toHex();
    BigInteger missing = wei.subtract(chain.balance(account)).max(BigInteger.ZERO);
    Step fund =
        new Step(
            "send "
                + Amounts.ofWei(missing)
                + " native tokens to "
                + account
                + ", which pays for deliveries",
            21_000,
            () -> chain.balance(account).compareTo(wei) >= 0,
            () -> chain.transact(owner, account, missing, "0x"));
    return new TransactionPlan(owner, missing, List.of(fund));
  }

  private static String bonding(BigInteger wei) {
    return wei.signum() == 0 ? "" : ", and bond " + Amounts.ofWei(wei) + " native tokens";
  }

  private Step.Act transaction(BigInteger value, RemoteFunctionCall<?> call) {
    return () -> owner.send(registry, value, call);
  }

  /** The least bond, in wei. */
  public BigInteger bondMin() throws IOException {
    return ask(registry.bondMin());
  }

  /** Whether a staking module holds the stake: then nobody bonds here. */
  public boolean isStakeElsewhere() throws IOException {
    return isNonZero(ask(registry.stakeModule()));
  }

  /** What the staking module has for the owner, in wei. */
  private BigInteger stakeElsewhere() throws IOException {
    String module = ask(registry.stakeModule());
    return ask(chain.load(CosmosStaking::load, module).stakeOf(owner.address()));
  }

  private boolean isReplaced() throws IOException {
    return isStakeElsewhere()
        ? !isSame(ask(registry.keyOf(owner.address())), key.toHex())
        : bonded().signum() == 0;
  }

  /** Wei that are bonded for the key or noted from the staking module, also after it has left. */
  public BigInteger bonded() throws IOException {
    return ask(registry.links(key.toHex())).component2();
  }

  /** Whether the key will be in the epochs to come. */
  private boolean isListed() throws IOException {
    return isNonZero(ask(registry.links(key.toHex())).component1());
  }

  private byte[] proof(BridgeSigner signer) {
    byte[] text =
        KeyProof.text(
            new RsmId(chain.chainId()),
            BridgeAddress.fromHex(registry.getContractAddress()),
            BridgeAddress.fromHex(owner.address()),
            signer.address());
    return signer.sign(text).compact().toArray();
  }

  /**
   * Whether this owner has registered the key already.
   *
   * @throws IOException if another account has
   */
  public boolean isRegistered() throws IOException {
    BridgeAddress registrant = askAddress(registry.ownerOf(key.toHex()));
    if (registrant.equals(BridgeAddress.ZERO)) {
      return false;
    }
    if (registrant.equals(RegistryReader.NOBODY)) {
      throw new IOException(
          key.toHex()
              + " is tombstoned (permanently excluded) because it signed what its chain never sent"
              + (isStakeElsewhere() ? "" : ": make a new key with `mallard init`"));
    }
    if (!registrant.equals(BridgeAddress.fromHex(owner.address()))) {
      throw new IOException(
          "account "
              + registrant.toHex()
              + " has registered this bridge key: give its key with --key");
    }
    return true;
  }

  private void requireRegistered() throws IOException {
    if (!isRegistered()) {
      throw new IOException(
          key.toHex()
              + " is no validator of chain "
              + chain.chainId()
              + ": `mallard validator status` shows who is");
    }
  }

  private boolean isKnownAt(Endpoint endpoint) throws IOException {
    List<?> listed = ask(registry.candidates());
    return listed.stream()
        .map(StakeRegistry.Validator.class::cast)
        .anyMatch(validator ->
            BridgeAddress.fromHex(validator.bridgeKey).equals(key)
                && validator.endpoint.equals(endpoint.toString()));
  }
}
