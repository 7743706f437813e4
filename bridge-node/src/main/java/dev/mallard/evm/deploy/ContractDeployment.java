package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isNonZero;

import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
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
import org.web3j.crypto.Keys;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.Contract;

/**
 * Deploys Mallard's contracts on a chain. Where they will be follows from the account's next
 * transactions, so their {@link ChainFile} is there before the first of them, and an interrupted
 * run resumes from it.
 *
 * @param end with a file made by {@link #plan}, now or in an earlier run
 * @param guardian who may pause the bridge for a while
 * @param rules of the StakeRegistry
 */
public record ContractDeployment(
    ChainEnd end, String guardian, RegistryRules rules, Safeguards safeguards) {
  private static final int CONTRACTS = 4;

  /** Where the contracts will be if this account deploys them next. */
  public static ChainFile plan(ChainClient chain, URI rpc, Wallet admin, List<BridgeAddress> tokens)
      throws IOException {
    List<BridgeAddress> places = new ArrayList<>();
    for (int i = 0; i < CONTRACTS; i++) {
      places.add(admin.contractAt(admin.nonce().add(BigInteger.valueOf(i))));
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
   * deployment was never usable, and versions cannot be mixed, so it must begin again. If it holds
   * a bond, its chain file must be kept.
   */
  public static boolean isAbandoned(ChainEnd end) throws IOException {
    return end.has(end.outbox())
        && end.version().isOutdated()
        && !end.has(end.bridge())
        && !isNonZero(ask(end.outbox().inbox()))
        && end.isAdmin()
        && end.chain().balance(end.file().registry().toHex()).signum() == 0;
  }

  private static boolean isVersion1(ChainEnd end) throws IOException {
    return end.has(end.outbox()) && !end.version().protectsHolders();
  }

  /** What the contracts that are not there yet will keep permanently, in words. */
  public List<String> describePermanent() throws IOException {
    List<String> lines = new ArrayList<>();
    if (!end.has(end.bridge())) {
      lines.add(
          "the administrator is "
              + Keys.toChecksumAddress(end.admin().address())
              + " until it hands over");
      lines.add(
          "the guardian is "
              + Keys.toChecksumAddress(guardian)
              + " until the administrator names another");
    }
    if (!end.has(end.registry())) {
      lines.addAll(rules.describe());
    }
    return lines;
  }

  /** The safeguards in words, while no earlier run can have set others. */
  public List<String> describeSafeguards() throws IOException {
    return end.has(end.outbox())
        ? List.of()
        : List.of(safeguards.describeNotice(), safeguards.describeStakeRules(rules.stakePlace()));
  }

  /** All steps, also those that are done. */
  public TransactionPlan work() throws IOException {
    if (end.has(end.outbox()) && !end.has(end.bridge()) && end.version().isOutdated()) {
      throw new IOException(
          "an earlier release left version "
              + end.version()
              + " contracts unfinished, and versions cannot be mixed: deploy again with another file");
    }
    boolean isElsewhere = rules.stakePlace() == RegistryRules.StakePlace.STAKING_MODULE;
    BridgeAddress staking = isElsewhere ? fifthPlace() : BridgeAddress.ZERO;
    ChainFile file = end.file();
    Address outbox = new Address(file.outbox().toHex());
    Address inbox = new Address(file.inbox().toHex());
    Address guards = new Address(guardian);
    List<Step> steps = new ArrayList<>();
    steps.addAll(
        List.of(
            deploy("Outbox", 4_600_000, file.outbox(), Outbox.BINARY, List.of(guards)),
            deploy("Inbox", 5_300_000, file.inbox(), Inbox.BINARY, List.of(outbox, guards)),
            deploy(
                "StakeRegistry",
                5_500_000,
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
                5_800_000,
                file.bridge(),
                TokenBridge.BINARY,
                List.of(outbox, inbox, guards))));
    if (isElsewhere) {
      steps.add(deploy("CosmosStaking", 250_000, staking, CosmosStaking.BINARY, List.of()));
    }
    if (!isVersion1(end)) {
      steps.addAll(settings());
    } else if (!safeguards.equals(Safeguards.DEFAULT)) {
      throw new IOException(
          "these contracts are version 1, which has no notice, stake limits or admission: leave"
              + " those options out, or deploy again with another file");
    }
    steps.add(
        new Step(
            "tell the Outbox who writes receipts and validator sets",
            90_000,
            () -> end.has(end.outbox()) && isNonZero(ask(end.outbox().inbox())),
            end.transaction(
                end.outbox(),
                end.outbox().setWriters(file.inbox().toHex(), file.registry().toHex()))));
    return end.plan(steps);
  }

  /** They precede the writers, without which no epoch begins and no chain is connected. */
  private List<Step> settings() {
    Outbox outbox = end.outbox();
    StakeRegistry registry = end.registry();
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
            outbox.setBridge(end.file().bridge().toHex()),
            () -> isNonZero(ask(outbox.bridge()))));
    return steps;
  }

  /** From the first epoch on the floor may have risen. */
  private boolean hasFloor(StakeRegistry registry) throws IOException {
    int order = ask(registry.stakeFloor()).compareTo(safeguards.stakeFloor());
    return order == 0 || (order > 0 && ask(registry.epoch()).signum() > 0);
  }

  private Step setting(String what, Contract to, RemoteFunctionCall<?> call, Step.Check isSet) {
    return new Step(what, 80_000, () -> end.has(to) && isSet.holds(), end.transaction(to, call));
  }

  /**
   * Where the contract is that follows those of the file; it follows from where the first one is.
   */
  private BridgeAddress fifthPlace() throws IOException {
    for (BigInteger nonce = end.admin().nonce();
        nonce.signum() >= 0;
        nonce = nonce.subtract(BigInteger.ONE)) {
      if (end.admin().contractAt(nonce).equals(end.file().outbox())) {
        return end.admin().contractAt(nonce.add(BigInteger.valueOf(CONTRACTS)));
      }
    }
    throw otherAccount();
  }

  @SuppressWarnings("rawtypes") // as web3j's encoder takes them
  private Step deploy(
      String name, long gas, BridgeAddress place, String binary, List<Type> arguments) {
    return new Step(
        "deploy the " + name,
        gas,
        () -> end.chain().hasCode(place.toHex()),
        () -> {
          if (!end.admin().contractAt(end.admin().nonce()).equals(place)) {
            throw otherAccount();
          }
          end.chain().deploy(end.admin(), binary, arguments);
        });
  }

  private IOException otherAccount() {
    return new IOException(
        "account "
            + end.admin().address()
            + " did not start this deployment, or has sent other transactions since; restart with another file");
  }
}
