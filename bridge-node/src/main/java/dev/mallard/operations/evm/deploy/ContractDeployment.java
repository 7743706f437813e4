package dev.mallard.operations.evm.deploy;

import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.evm.client.GasEstimates;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.stake.CosmosSource;
import dev.mallard.operations.evm.stake.CustomSource;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.crypto.Keys;

/**
 * Deploys Mallard's contracts on a chain. Their addresses follow from the account's next nonces, so
 * the {@link ChainFile} can be written before the first transaction, and an interrupted run resumes
 * from that file.
 *
 * @param deployment the chain and the deploying account, with a file that {@link #predictChainFile}
 *     made in this or an earlier run
 * @param guardian the address of the account that may pause the bridge temporarily
 * @param rules the permanent parameters of the StakeRegistry
 * @param source the source of the validators' weights; empty if they post bonds
 */
public record ContractDeployment(
    WritableChain deployment,
    String guardian,
    RegistryRules rules,
    Safeguards safeguards,
    Optional<Source> source) {
  private static final int CONTRACTS = 4;

  /**
   * Creates a deployment with bonds, or with the Cosmos staking module if the rules need a module.
   */
  public ContractDeployment(
      WritableChain deployment, String guardian, RegistryRules rules, Safeguards safeguards) {
    this(
        deployment,
        guardian,
        rules,
        safeguards,
        rules.stakeLocation() == RegistryRules.StakeLocation.STAKING_MODULE
            ? Optional.of(new CosmosSource(deployment.chain()))
            : Optional.empty());
  }

  /**
   * Returns a chain file with the addresses that the contracts will have if the account deploys
   * them with its next transactions.
   */
  public static ChainFile predictChainFile(
      ChainClient chain, URI rpc, Wallet admin, List<BridgeAddress> tokens) throws IOException {
    List<BridgeAddress> addresses = new ArrayList<>();
    for (int i = 0; i < CONTRACTS; i++) {
      addresses.add(admin.contractAt(admin.nonce().add(BigInteger.valueOf(i))));
    }
    return new ChainFile(
        new RsmId(chain.chainId()),
        rpc,
        addresses.get(0),
        addresses.get(1),
        addresses.get(2),
        addresses.get(3),
        Math.max(1, chain.latestBlock()),
        tokens);
  }

  /**
   * Returns whether the wallet's account began this deployment with an earlier release and stopped
   * before the last contract. Such a deployment was never usable and cannot be finished with newer
   * contracts, so it can be started again with a new chain file. Returns false if the StakeRegistry
   * holds a bond, because the old chain file is needed to find it.
   */
  public static boolean isAbandoned(WritableChain deployment) throws IOException {
    return deployment.isDeployed(deployment.file().outbox())
        && deployment.version().isOutdated()
        && !deployment.isDeployed(deployment.file().bridge())
        && deployment.read(deployment.outboxReader().inbox()).equals(BridgeAddress.ZERO)
        && deployment.isAdmin()
        && deployment.chain().balance(deployment.file().registry().toHex()).signum() == 0;
  }

  private static boolean isVersion1(WritableChain deployment) throws IOException {
    return deployment.isDeployed(deployment.file().outbox())
        && !deployment.version().protectsHolders();
  }

  /**
   * Returns lines of text for the operator about the values that the deployment is about to set:
   * the administrator, the guardian and the StakeRegistry's permanent rules. Values of contracts
   * that are already deployed are omitted.
   */
  public List<String> describePermanent() throws IOException {
    List<String> lines = new ArrayList<>();
    if (!deployment.isDeployed(deployment.file().bridge())) {
      lines.addAll(
          RuleText.roles(
              Keys.toChecksumAddress(deployment.wallet().address()),
              Keys.toChecksumAddress(guardian)));
      lines.add("the contracts' code cannot be upgraded");
    }
    if (!deployment.isDeployed(deployment.file().registry())) {
      lines.addAll(rules.describe(this::formatStake));
    }
    return lines;
  }

  /**
   * Returns lines of text for the operator about the waiting period before a remote validator set
   * can be replaced, and about the limits on stake. The list is empty once the Outbox is deployed,
   * because an earlier run may then have set different values.
   */
  public List<String> describeSafeguards() throws IOException {
    return deployment.isDeployed(deployment.file().outbox())
        ? List.of()
        : List.of(
            safeguards.describeNotice(),
            safeguards.describeStakeRules(rules.stakeLocation(), this::formatStake));
  }

  private String formatStake(BigInteger stake) {
    Currency currency = deployment.currency();
    return source.isEmpty() ? currency.exact(stake) : source.get().format(stake, currency);
  }

  /** Returns all steps of the deployment, including those that an earlier run has completed. */
  public Plan transactionPlan() throws IOException {
    if (deployment.isDeployed(deployment.file().outbox())
        && !deployment.isDeployed(deployment.file().bridge())
        && deployment.version().isOutdated()) {
      throw new IOException(
          "an earlier release left version "
              + deployment.version()
              + " contracts unfinished, and versions cannot be mixed: deploy again with another"
              + " file");
    }
    BridgeAddress staking = stakeModuleAddress();
    ChainFile file = deployment.file();
    Address outbox = new Address(file.outbox().toHex());
    Address inbox = new Address(file.inbox().toHex());
    Address guardianAddress = new Address(guardian);
    List<Step> steps = new ArrayList<>();
    steps.addAll(
        List.of(
            deploy("Outbox", file.outbox(), Outbox.BINARY, List.of(guardianAddress)),
            deploy("Inbox", file.inbox(), Inbox.BINARY, List.of(outbox, guardianAddress)),
            deploy(
                "StakeRegistry",
                file.registry(),
                StakeRegistry.BINARY,
                List.of(
                    outbox,
                    new Address(staking.toHex()),
                    new Uint96(rules.bondMin()),
                    new Uint64(rules.validatorsMax()),
                    new Uint64(rules.epochMin().toSeconds()),
                    new Uint64(rules.epochMax().toSeconds()),
                    new Uint64(rules.trustingPeriod().toSeconds()),
                    new Uint64(rules.evidencePeriod().toSeconds()))),
            deploy(
                "TokenBridge",
                file.bridge(),
                TokenBridge.BINARY,
                List.of(outbox, inbox, guardianAddress))));
    source.flatMap(Source::adapter).ifPresent(adapter -> steps.add(deploy(adapter, staking)));
    if (!isVersion1(deployment)) {
      steps.addAll(settings());
    } else if (!safeguards.equals(Safeguards.DEFAULT)) {
      throw new IOException(
          "these contracts are version 1, which has no notice, stake limits or admission: leave"
              + " those options out, or deploy again with another file");
    }
    steps.add(
        new Step(
            "register the Inbox and the StakeRegistry with the Outbox",
            () ->
                deployment.isDeployed(deployment.file().outbox())
                    && !deployment
                        .read(deployment.outboxReader().inbox())
                        .equals(BridgeAddress.ZERO),
            deployment.transaction(
                deployment.outboxCall(contract ->
                    contract.setWriters(file.inbox().toHex(), file.registry().toHex())))));
    return deployment.plan(steps);
  }

  /**
   * Returns the steps that set the waiting period before a remote validator set can be replaced,
   * set the limits on stake, and register the TokenBridge with the Outbox. They must run before
   * {@code Outbox.setWriters}, which completes the deployment. After that call an epoch can begin
   * and a chain can be connected, and those events freeze these settings.
   */
  private List<Step> settings() {
    List<Step> steps = new ArrayList<>();
    if (!safeguards.notice().equals(Safeguards.DEFAULT.notice())) {
      BigInteger notice = BigInteger.valueOf(safeguards.notice().toSeconds());
      steps.add(
          setting(
              "set the notice: " + safeguards.describeNotice(),
              deployment.outboxCall(outbox -> outbox.setNoticeSeconds(notice)),
              () -> deployment.read(deployment.outboxReader().noticeSeconds()).equals(notice)));
    }
    if (!safeguards.hasDefaultStakeRules()) {
      BigInteger growth = BigInteger.valueOf(safeguards.growth().toSeconds());
      steps.add(
          setting(
              "set the stake rules: "
                  + safeguards.describeStakeRules(rules.stakeLocation(), this::formatStake),
              deployment.registryCall(registry ->
                  registry.setRules(safeguards.stakeFloor(), growth, safeguards.needsAdmission())),
              () ->
                  deployment.read(deployment.registryReader().growthSeconds()).equals(growth)
                      && deployment.read(deployment.registryReader().needsAdmission())
                          == safeguards.needsAdmission()
                      && hasStakeFloor()));
    }
    steps.add(
        setting(
            "tell the Outbox which TokenBridge may hold and cancel payouts",
            deployment.outboxCall(outbox -> outbox.setBridge(deployment.file().bridge().toHex())),
            () -> !deployment.read(deployment.outboxReader().bridge()).equals(BridgeAddress.ZERO)));
    return steps;
  }

  /**
   * Returns whether the registry's stake floor (the minimum total stake of an epoch) is the
   * configured one. Once the first epoch has begun, a higher value is also accepted, because the
   * registry may then raise the floor by itself.
   */
  private boolean hasStakeFloor() throws IOException {
    int order =
        deployment
            .read(deployment.registryReader().stakeFloor())
            .compareTo(safeguards.stakeFloor());
    return order == 0
        || (order > 0 && deployment.read(deployment.registryReader().epoch()).signum() > 0);
  }

  private Step setting(String description, EncodedCall call, Step.Check isSet) {
    return new Step(
        description,
        () -> deployment.isDeployed(call.contract()) && isSet.holds(),
        deployment.transaction(call));
  }

  /**
   * Returns the address of the stake module, or zero with bonds. An adapter is deployed after the
   * four contracts in the chain file, so its address follows from the nonce that created the
   * Outbox.
   */
  private BridgeAddress stakeModuleAddress() throws IOException {
    if (source.isEmpty()) {
      return BridgeAddress.ZERO;
    }
    if (source.get() instanceof CustomSource custom) {
      return custom.module();
    }
    for (BigInteger nonce = deployment.wallet().nonce();
        nonce.signum() >= 0;
        nonce = nonce.subtract(BigInteger.ONE)) {
      if (deployment.wallet().contractAt(nonce).equals(deployment.file().outbox())) {
        return deployment.wallet().contractAt(nonce.add(BigInteger.valueOf(CONTRACTS)));
      }
    }
    throw wrongAccountError();
  }

  @SuppressWarnings("rawtypes") // web3j's encoder takes a list of raw Type.
  private Step deploy(String name, BridgeAddress address, String binary, List<Type> arguments) {
    return deploy(new Creation(name, binary, registry -> arguments), address);
  }

  private Step deploy(Creation contract, BridgeAddress address) {
    Address registry = new Address(deployment.file().registry().toHex());
    Wallet wallet = deployment.wallet();
    // If the next nonce does not give the planned address, an earlier run's creation may be
    // pending, so the step waits for it. That run may have had other arguments, or left no record.
    Work awaited =
        new Work.AfterPending(
            wallet,
            Work.none()
                .after(() -> {
                  if (!deployment.chain().hasCode(address.toHex())) {
                    throw wrongAccountError();
                  }
                }));
    Work.Planning create =
        () ->
            wallet.contractAt(wallet.nonce()).equals(address)
                ? wallet.creation(
                    contract.name(), contract.binary(), contract.arguments().apply(registry))
                : awaited;
    GasEstimates gas = wallet.gas();
    Step.Cost cost =
        () ->
            gas.deployment(contract.name(), contract.binary(), contract.arguments().apply(registry))
                .estimate();
    return new Step(
        "deploy the " + contract.name(),
        () -> deployment.chain().hasCode(address.toHex()),
        new Work.Deferred(create, cost));
  }

  private IOException wrongAccountError() {
    return new IOException(
        "account "
            + deployment.wallet().address()
            + " did not start this deployment, or has sent other transactions since; restart with"
            + " another file");
  }
}
