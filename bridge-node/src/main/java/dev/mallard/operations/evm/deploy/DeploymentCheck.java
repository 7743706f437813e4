package dev.mallard.operations.evm.deploy;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies a chain file against its chain. It checks the chain ID and that the four contracts point
 * at each other, and warns of protections that the deployment lacks.
 */
public final class DeploymentCheck {
  private static final String REMEDY =
      "correct the chain file, or get it again from that chain's administrator";

  private final DeployedChain deployment;
  private final ChainFile file;
  private final List<Finding> findings = new ArrayList<>();

  private DeploymentCheck(DeployedChain deployment) {
    this.deployment = deployment;
    this.file = deployment.file();
  }

  /**
   * Returns the errors in the deployment. If there are none, it returns one {@code OK} finding,
   * followed by any warnings.
   *
   * @throws IOException if the chain is unreachable
   */
  public static List<Finding> run(DeployedChain deployment) throws IOException {
    DeploymentCheck check = new DeploymentCheck(deployment);
    check.run();
    String title = "contracts of " + deployment.file().label();
    return check.findings.stream().map(finding -> finding.titled(title)).toList();
  }

  private void run() throws IOException {
    checkAddresses();
    if (findings.isEmpty()) {
      checkPointers();
    }
    if (findings.isEmpty()) {
      checkCouncils();
    }
    if (findings.isEmpty()) {
      ContractsVersion version = deployment.version();
      add(
          Code.DEPLOYMENT,
          Severity.OK,
          "version " + version + ", and their references to each other are consistent",
          "");
      String remedy = "deploy version " + ContractsVersion.CURRENT + ", and see `mallard migrate`";
      OldContracts.of(version.toString(), version.weaknesses())
          .ifPresent(old -> findings.addAll(old.findings(part(), remedy)));
      if (version.protectsHolders()) {
        checkSafeguards();
      }
      findings.addAll(new StakeModuleCheck(part()).run(deployment));
    }
  }

  private void checkAddresses() throws IOException {
    if (deployment.chain().chainId() != file.id().value()) {
      add(
          Code.RPC_CHAIN_ID,
          Severity.ERROR,
          "the rpc serves chain " + deployment.chain().chainId(),
          REMEDY);
      return;
    }
    for (var contract :
        List.of(
            Map.entry("outbox", file.outbox()),
            Map.entry("inbox", file.inbox()),
            Map.entry("registry", file.registry()),
            Map.entry("bridge", file.bridge()))) {
      if (!deployment.chain().hasCode(contract.getValue().toHex())) {
        add(
            Code.CONTRACT_ADDRESS,
            Severity.ERROR,
            "there is no contract at " + contract.getKey() + " " + contract.getValue().toHex(),
            REMEDY);
      }
    }
    for (BridgeAddress token : file.tokens()) {
      if (!token.equals(BridgeAddress.ZERO) && !deployment.chain().hasCode(token.toHex())) {
        add(
            Code.CONTRACT_ADDRESS,
            Severity.ERROR,
            "there is no contract at token " + token.toHex(),
            REMEDY);
      }
    }
  }

  /**
   * Checks that the addresses of the Outbox, the Inbox and the TokenBridge hold the right kind of
   * contract, and that all four contracts point at each other. The kind is recognised by the view
   * function that returns the chain ID, which has a different name in each of the three.
   */
  private void checkPointers() throws IOException {
    requireKind("outbox", file.outbox(), "Outbox", deployment.outboxReader().source());
    requireKind("inbox", file.inbox(), "Inbox", deployment.inboxReader().destination());
    requireKind("bridge", file.bridge(), "TokenBridge", deployment.bridgeReader().chain());
    if (!findings.isEmpty()) {
      return;
    }
    if (deployment.read(deployment.outboxReader().inbox()).equals(BridgeAddress.ZERO)) {
      add(
          Code.DEPLOYMENT_UNFINISHED,
          Severity.ERROR,
          "the deployment is unfinished",
          "repeat `mallard deploy`");
      return;
    }
    requireSame("Outbox's inbox", deployment.outboxReader().inbox(), file.inbox());
    requireSame("Outbox's registry", deployment.outboxReader().registry(), file.registry());
    requireSame("Inbox's outbox", deployment.inboxReader().outbox(), file.outbox());
    requireSame("StakeRegistry's outbox", deployment.registryReader().outbox(), file.outbox());
    requireSame("TokenBridge's outbox", deployment.bridgeReader().outbox(), file.outbox());
    requireSame("TokenBridge's inbox", deployment.bridgeReader().inbox(), file.inbox());
    if (deployment.version().has(NOTICE)
        && !deployment.read(deployment.outboxReader().bridge()).equals(BridgeAddress.ZERO)) {
      requireSame("Outbox's bridge", deployment.outboxReader().bridge(), file.bridge());
    }
  }

  private void requireKind(
      String key, BridgeAddress address, String contract, View<BigInteger> chainId)
      throws IOException {
    if (!deployment.readIfImplemented(chainId).equals(Optional.of(deployment.number()))) {
      add(
          Code.CONTRACT_ADDRESS,
          Severity.ERROR,
          key + " " + address.toHex() + " is not the " + contract,
          REMEDY);
    }
  }

  private void requireSame(String subject, View<BridgeAddress> view, BridgeAddress expected)
      throws IOException {
    String found = deployment.readIfImplemented(view).map(BridgeAddress::toHex).orElse("unknown");
    if (!found.equalsIgnoreCase(expected.toHex())) {
      add(
          Code.DEPLOYMENT,
          Severity.ERROR,
          "the " + subject + " is " + found + ", not " + expected.toHex(),
          REMEDY);
    }
  }

  private void checkCouncils() throws IOException {
    ChainClient chain = deployment.chain();
    for (String admin : deployment.admins()) {
      if (!chain.isContract(admin)) {
        continue;
      }
      CouncilReader council = new CouncilReader(BridgeAddress.fromHex(admin));
      Optional<BridgeAddress> registry =
          deployment.readIfImplemented(council.delaySeconds()).isPresent()
              ? deployment.readIfImplemented(council.registry())
              : Optional.empty();
      if (registry.isPresent() && !registry.get().equals(file.registry())) {
        add(
            Code.COUNCIL,
            Severity.ERROR,
            "the administrator "
                + admin
                + " is the council of another registry, "
                + registry.get().toHex(),
            "ask that chain's validators who administers their contracts");
      }
    }
  }

  private void checkSafeguards() throws IOException {
    StakeRegistryReader registry = deployment.registryReader();
    RegistryRules.StakeLocation stakeLocation =
        deployment.read(registry.stakeModule()).equals(BridgeAddress.ZERO)
            ? RegistryRules.StakeLocation.REGISTRY
            : RegistryRules.StakeLocation.STAKING_MODULE;
    Safeguards found =
        new Safeguards(
            seconds(deployment.read(deployment.outboxReader().noticeSeconds())),
            deployment.read(registry.stakeFloor()),
            seconds(deployment.read(registry.growthSeconds())),
            deployment.read(registry.needsAdmission()));
    List<String> delays = new ArrayList<>(found.describeShortenedDelays(stakeLocation));
    delays.addAll(
        RegistryRules.describeShortenedDelays(
            stakeLocation,
            seconds(deployment.read(registry.epochSecondsMin())),
            seconds(deployment.read(registry.evidenceSeconds()))));
    for (String shortened : delays) {
      add(Code.SHORTENED_DELAY, Severity.WARNING, shortened, "do not bridge assets of value");
    }
    if (deployment.read(deployment.outboxReader().bridge()).equals(BridgeAddress.ZERO)) {
      add(
          Code.DEPLOYMENT_UNFINISHED,
          Severity.WARNING,
          "the Outbox does not name the TokenBridge, which can neither prolong a pause nor cancel",
          "repeat `mallard deploy` before any chain is connected; afterwards it is too late");
    }
  }

  static Duration seconds(BigInteger uint64) {
    return Duration.ofSeconds(uint64.min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact());
  }

  private void add(Code code, Severity severity, String detail, String remedy) {
    findings.add(new Finding(code, severity, part(), detail, remedy));
  }

  private String part() {
    return "contracts of chain " + file.id();
  }
}
