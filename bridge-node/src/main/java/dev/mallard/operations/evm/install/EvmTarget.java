package dev.mallard.operations.evm.install;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ChainPreflight;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.evm.deploy.DeployedSettings;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.deploy.Safeguards;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.SourceTrial;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.family.model.deploy.DeployDraft;
import dev.mallard.operations.family.model.deploy.DeployRequest;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.deploy.RuleText;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the deployment of the contracts and the ERC-7786 gateway on an EVM chain. */
public record EvmTarget(
    ChainClient chain,
    DeployRequest request,
    Optional<ChainFile> existing,
    ChainProfile overrides,
    StakeSelection stake,
    Feedback feedback) {
  /** Fails if the chain cannot be bridged, and reports any warnings. */
  private void requireBridgeable() throws IOException {
    ChainPreflight.require(chain, feedback::println);
    feedback.println("Profile: " + chain.profile().toToml().strip().replace("\n", ", "));
  }

  /** Plans a new deployment, or the rest of an interrupted one. */
  public DeployDraft draft(ReadLimit.Read<AccountKey> key, EarlierRuns earlier) throws IOException {
    requireBridgeable();
    AccountKey administrator = key.run();
    BigInteger stakeMin = Amounts.toWei(request.rules().bondMin().orElse(DefaultRules.BOND_MIN));
    Safeguards safeguards = safeguards();
    Wallet admin = Wallet.open(chain, administrator, earlier);
    admin.requireCanDeploy();
    ChainFile plan = plan(admin);
    chain.setCurrency(plan.currency());
    WritableChain here = new WritableChain(plan, chain, admin);
    Optional<Source> source = stake.source(admin);
    boolean hasRegistry = here.isDeployed(here.file().registry());
    boolean isUnbound = !hasRegistry || isAdapterMissing(here, source);
    if (isUnbound) {
      stake.test(source, here, stakeMin);
    }
    RegistryRules rules = stake.rules(source, stakeMin, hasRegistry);
    if (isUnbound && source.isPresent()) {
      SourceTrial.warnings(
              source.get(),
              plan.registry(),
              rules.weightMax(),
              safeguards.stakeFloor(),
              here.currency())
          .forEach(feedback::warn);
    }
    ContractDeployment deployment =
        new ContractDeployment(
            here,
            guardian().map(BridgeAddress::toHex).orElse(admin.address()),
            rules,
            safeguards,
            source);
    requireUnchangedSettings(new DeployedSettings(here), rules, source);

    List<String> notes = new ArrayList<>();
    List<Step> steps = new ArrayList<>(deployment.transactionPlan().steps());
    steps.addAll(gateway(here, notes));
    if (existing.isPresent() && !existing.get().tokens().equals(plan.tokens())) {
      notes.add(
          request.file()
              + " lists more tokens now: `mallard connect` registers them, or `mallard token add`"
              + " after the hand-over.");
    }
    List<String> permanent = new ArrayList<>(deployment.describePermanent());
    if (!hasRegistry || !here.hasEpoch()) {
      TokenMetadata token = NativeToken.orPlaceholder(plan);
      boolean isPlaceholder = NativeToken.declared(plan).symbol().isEmpty();
      permanent.add(RuleText.wrappedToken(token.name(), token.symbol(), isPlaceholder));
    }
    return new DeployDraft(
        plan.id(),
        permanent,
        deployment.describeSafeguards(),
        notes,
        Optional.of(plan),
        admin.plan(steps));
  }

  /**
   * Returns the step that deploys the ERC-7786 gateway. It must run after the other deployment
   * steps, because it reads the deployed Outbox.
   *
   * <p>Returns no step if the chain file names a gateway that is already deployed, or if the first
   * epoch has begun. In the latter case nodes may already be running, and those of releases before
   * 0.2.0 would reject a chain file with a {@code gateway} entry.
   */
  private List<Step> gateway(WritableChain end, List<String> notes) throws IOException {
    Path file = request.file();
    Optional<BridgeAddress> named = end.file().gateway();
    if (named.isPresent() && chain.hasCode(named.get().toHex())) {
      return List.of();
    }
    if (chain.hasCode(end.file().registry().toHex()) && end.hasEpoch()) {
      notes.add(
          "This bridge has no ERC-7786 gateway; `mallard gateway deploy " + file + "` adds one.");
      return List.of();
    }
    notes.add("Permanent: " + GatewayContract.describePermanent(end) + ".");
    return List.of(GatewayContract.installStep(end, installed -> installed.write(file)));
  }

  private Optional<BridgeAddress> guardian() {
    return request.rules().guardian().map(Eip55::parse);
  }

  private Safeguards safeguards() {
    DeployRequest.Rules rules = request.rules();
    return new Safeguards(
        rules.notice().orElse(DefaultRules.NOTICE),
        Amounts.toWei(rules.stakeFloor().orElse(BigDecimal.ZERO)),
        rules.growth().orElse(DefaultRules.GROWTH),
        rules.needsAdmission());
  }

  /** Returns whether this run resumes one that deployed the StakeRegistry but not its adapter. */
  private static boolean isAdapterMissing(DeployedChain here, Optional<Source> source)
      throws IOException {
    return source.isPresent()
        && !here.chain().hasCode(here.read(here.registryReader().stakeModule()).toHex());
  }

  /** Fails if an option contradicts a setting that an earlier run has already deployed. */
  private void requireUnchangedSettings(
      DeployedSettings deployed, RegistryRules rules, Optional<Source> source) throws IOException {
    if (guardian().isPresent()) {
      deployed.requireGuardian(guardian().orElseThrow());
    }
    if (request.rules().bondMin().isPresent()) {
      deployed.requireBondMin(rules.bondMin());
    }
    stake.requireUnchanged(deployed, rules, source);
  }

  private ChainFile plan(Wallet admin) throws IOException {
    URI rpc = request.rpc();
    if (existing.isPresent() && existing.get().id().value() != chain.chainId()) {
      throw new IOException(
          request.file()
              + " describes chain "
              + existing.get().id()
              + ", and "
              + HttpEndpoint.name(rpc)
              + " serves "
              + chain.chainId()
              + ": name another file");
    }
    ChainFile planned =
        existing.isPresent()
            ? existing.get()
            : ContractDeployment.predictChainFile(chain, rpc, admin, List.of());
    if (ContractDeployment.isAbandoned(new WritableChain(planned, chain, admin))) {
      feedback.println(
          "An earlier release left its contracts unfinished. They hold nothing, so the deployment"
              + " restarts at new addresses.");
      planned =
          ContractDeployment.predictChainFile(chain, rpc, admin, planned.tokens())
              .with(planned.listing());
    }
    ChainFile withRpc = request.isRpcPrivate() ? planned.withPrivateRpc(rpc) : planned;
    return withRpc
        .with(request.listing().over(withRpc.listing()))
        .withTokens(request.tokens())
        .with(chain.probe().toRecord().overriddenBy(overrides));
  }
}
