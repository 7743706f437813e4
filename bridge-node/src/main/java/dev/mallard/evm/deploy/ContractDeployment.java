package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isSomewhere;

import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.crypto.ContractUtils;
import org.web3j.crypto.Keys;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;

/**
 * Brings Mallard's contracts onto a chain. Where they will be follows from the account's next
 * transactions, so their {@link ChainFile} is there before the first of them, and whoever was
 * interrupted goes on by it.
 */
public final class ContractDeployment {
  private static final int CONTRACTS = 4;

  private final ChainFile file;
  private final ChainClient chain;
  private final Wallet admin;
  private final String guardian;
  private final RegistryRules rules;
  private final Safeguards safeguards;

  /**
   * @param file made by {@link #plan}, now or in an earlier run
   * @param guardian who may pause the bridge for a while
   * @param rules of the StakeRegistry
   */
  public ContractDeployment(
      ChainFile file,
      ChainClient chain,
      Wallet admin,
      String guardian,
      RegistryRules rules,
      Safeguards safeguards) {
    this.safeguards = safeguards;
    this.file = file;
    this.chain = chain;
    this.admin = admin;
    this.guardian = guardian;
    this.rules = rules;
  }

  /** Where the contracts will be if this account deploys them next. */
  public static ChainFile plan(ChainClient chain, URI rpc, Wallet admin, List<BridgeAddress> tokens)
      throws IOException {
    List<BridgeAddress> places = new ArrayList<>();
    for (int i = 0; i < CONTRACTS; i++) {
      places.add(place(admin, admin.nonce().add(BigInteger.valueOf(i))));
    }
    return new ChainFile(
        new RsmId(chain.chainId()),
        rpc,
        places.get(0),
        places.get(1),
        places.get(2),
        places.get(3),
        Math.max(1, chain.latestBlock()),
        tokens);
  }

  /**
   * Whether an earlier release stopped this account's deployment before its last contract. Such a
   * deployment was never usable, and versions cannot be mixed, so it must begin again.
   */
  public static boolean isAbandoned(ChainFile file, ChainClient chain, Wallet admin)
      throws IOException {
    Outbox outbox = ContractViews.of(file, chain).outbox();
    return isVersion1(file, chain)
        && !chain.hasCode(file.bridge().toHex())
        && !isSomewhere(ask(outbox.inbox()))
        && ContractViews.isSame(ask(outbox.admin()), admin.address());
  }

  private static boolean isVersion1(ChainFile file, ChainClient chain) throws IOException {
    return chain.hasCode(file.outbox().toHex())
        && !new DeployedChain(file, chain).version().protectsHolders();
  }

  /** What the contracts that are not there yet will keep permanently, in words. */
  public List<String> describePermanent() throws IOException {
    List<String> lines = new ArrayList<>();
    if (!chain.hasCode(file.bridge().toHex())) {
      lines.add(
          "the administrator is "
              + Keys.toChecksumAddress(admin.address())
              + " until it hands over");
      lines.add(
          "the guardian is "
              + Keys.toChecksumAddress(guardian)
              + " until the administrator names another");
    }
    if (!chain.hasCode(file.registry().toHex())) {
      lines.addAll(rules.describe());
    }
    return lines;
  }

  /** The safeguards in words, while no earlier run can have set others. */
  public List<String> describeSafeguards() throws IOException {
    return chain.hasCode(file.outbox().toHex())
        ? List.of()
        : List.of(safeguards.describeNotice(), safeguards.describeStakeRules(rules.stakePlace()));
  }

  /** All steps, also those that are done. */
  public TransactionPlan work() throws IOException {
    boolean isElsewhere = rules.stakePlace() == RegistryRules.StakePlace.STAKING_MODULE;
    BridgeAddress staking = isElsewhere ? fifthPlace() : BridgeAddress.ZERO;
    ContractViews contracts = ContractViews.of(file, chain);
    Address outbox = new Address(file.outbox().toHex());
    Address inbox = new Address(file.inbox().toHex());
    Address guards = new Address(guardian);
    List<Step> steps = new ArrayList<>();
    steps.addAll(
        List.of(
            deploy("Outbox", 4_100_000, file.outbox(), Outbox.BINARY, List.of(guards)),
            deploy("Inbox", 5_100_000, file.inbox(), Inbox.BINARY, List.of(outbox, guards)),
            deploy(
                "StakeRegistry",
                5_300_000,
                file.registry(),
                StakeRegistry.BINARY,
                List.of(
                    outbox,
                    new Address(staking.toHex()),
                    new Uint96(rules.bondMin()),
                    new Uint64(rules.validatorsMax()),
                    new Uint64(rules.epochMin().toSeconds()),
                    new Uint64(rules.epochMax().toSeconds()),
                    new Uint64(rules.table().toSeconds()),
                    new Uint64(rules.evidence().toSeconds()))),
            deploy(
                "TokenBridge",
                5_700_000,
                file.bridge(),
                TokenBridge.BINARY,
                List.of(outbox, inbox, guards))));
    if (isElsewhere) {
      steps.add(deploy("CosmosStaking", 250_000, staking, CosmosStaking.BINARY, List.of()));
    }
    if (!isVersion1(file, chain)) {
      steps.addAll(settings(contracts));
    } else if (!safeguards.equals(Safeguards.DEFAULT)) {
      throw new IOException(
          "these contracts are version 1, which has no notice, stake limits or admission: leave"
              + " those options out, or deploy again with another file");
    }
    steps.add(
        new Step(
            "tell the Outbox who writes receipts and validator sets",
            90_000,
            () ->
                chain.hasCode(file.outbox().toHex())
                    && isSomewhere(ask(contracts.outbox().inbox())),
            ContractViews.transaction(
                chain,
                admin,
                contracts.outbox(),
                contracts.outbox().setWriters(file.inbox().toHex(), file.registry().toHex()))));
    return new TransactionPlan(chain, admin, BigInteger.ZERO, steps);
  }

  /** They precede the writers, without which no epoch begins and no chain is connected. */
  private List<Step> settings(ContractViews contracts) {
    Outbox outbox = contracts.outbox();
    StakeRegistry registry = contracts.registry();
    List<Step> steps = new ArrayList<>();
    if (!safeguards.notice().equals(Safeguards.DEFAULT.notice())) {
      BigInteger notice = BigInteger.valueOf(safeguards.notice().toSeconds());
      steps.add(
          setting(
              "set the notice: " + safeguards.describeNotice(),
              outbox,
              outbox.setNoticeSeconds(notice),
              () -> ask(outbox.noticeSeconds()).equals(notice)));
    }
    if (!safeguards.hasDefaultStakeRules()) {
      BigInteger growth = BigInteger.valueOf(safeguards.growth().toSeconds());
      steps.add(
          setting(
              "set the stake rules: " + safeguards.describeStakeRules(rules.stakePlace()),
              registry,
              registry.setRules(safeguards.stakeFloor(), growth, safeguards.needsAdmission()),
              () ->
                  ask(registry.growthSeconds()).equals(growth)
                      && ask(registry.needsAdmission()) == safeguards.needsAdmission()
                      && hasFloor(registry)));
    }
    steps.add(
        setting(
            "tell the Outbox which TokenBridge may hold and cancel payouts",
            outbox,
            outbox.setBridge(file.bridge().toHex()),
            () -> isSomewhere(ask(outbox.bridge()))));
    return steps;
  }

  /** From the first epoch on the floor may have risen. */
  private boolean hasFloor(StakeRegistry registry) throws IOException {
    int order = ask(registry.stakeFloor()).compareTo(safeguards.stakeFloor());
    return order == 0 || (order > 0 && ask(registry.epoch()).signum() > 0);
  }

  private Step setting(String what, Contract to, RemoteFunctionCall<?> call, Step.Check isSet) {
    return new Step(
        what,
        80_000,
        () -> chain.hasCode(to.getContractAddress()) && isSet.holds(),
        ContractViews.transaction(chain, admin, to, call));
  }

  /**
   * Where the contract is that follows those of the file; it follows from where the first one is.
   */
  private BridgeAddress fifthPlace() throws IOException {
    for (BigInteger nonce = admin.nonce();
        nonce.signum() >= 0;
        nonce = nonce.subtract(BigInteger.ONE)) {
      if (place(admin, nonce).equals(file.outbox())) {
        return place(admin, nonce.add(BigInteger.valueOf(CONTRACTS)));
      }
    }
    throw otherAccount();
  }

  private static BridgeAddress place(Wallet admin, BigInteger nonce) {
    return BridgeAddress.fromHex(ContractUtils.generateContractAddress(admin.address(), nonce));
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes them
  private Step deploy(
      String name, long gas, BridgeAddress place, String binary, List<Type> arguments) {
    return new Step(
        "deploy the " + name,
        gas,
        () -> chain.hasCode(place.toHex()),
        () -> {
          requireNext(place);
          chain.deploy(admin, binary, arguments);
        });
  }

  private void requireNext(BridgeAddress place) throws IOException {
    if (!place(admin, admin.nonce()).equals(place)) {
      throw otherAccount();
    }
  }

  private IOException otherAccount() {
    return new IOException(
        "account "
            + admin.address()
            + " did not start this deployment, or has sent other transactions since; restart with another file");
  }
}
