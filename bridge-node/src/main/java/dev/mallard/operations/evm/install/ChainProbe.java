package dev.mallard.operations.evm.install;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.config.input.Amounts;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.account.EvmDetection;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.GasEstimates;
import dev.mallard.operations.evm.deploy.ChainPreflight;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.operations.evm.stake.Sources;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.Feedback;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Detects an EVM chain's profile, and whether it can be bridged. */
public final class ChainProbe {
  private static final int GWEI_DECIMALS = 9;

  private ChainProbe() {}

  /** Probes the chain at a URL, with the given overrides of its profile. */
  public static Assessment run(URI rpc, Map<String, String> profile, Feedback feedback)
      throws IOException {
    EvmNode node = new EvmNode(rpc, override(ChainProfile.NONE, profile, feedback));
    long chainId;
    try {
      chainId = node.chainId();
    } catch (IOException failed) {
      throw EvmDetection.classify(probeFailure(node, failed));
    }
    try (ChainClient chain = ChainClient.open(chainId, rpc.toString())) {
      return assess(chainId, node.probe(true), node.stateGas(), Sources.detect(chain));
    } catch (IOException failed) {
      throw probeFailure(node, failed);
    }
  }

  private static IOException probeFailure(EvmNode node, IOException cause) {
    return new IOException("could not probe " + node.name() + ": " + cause.getMessage(), cause);
  }

  private static Assessment assess(
      long chainId, ProbeReport report, StateGas costs, Sources.Detection validators) {
    Map<String, Assessment.Setting> profile = new LinkedHashMap<>();
    for (ProfileKey key : ProfileKey.values()) {
      profile.put(
          key.toString(),
          new Assessment.Setting(
              Optional.ofNullable(report.profile().settings().get(key)),
              report.evidence().getOrDefault(key, "not set")));
    }
    return new Assessment(
        ("Chain " + chainId)
            + (report.client().isEmpty() ? "" : " (" + report.client() + ")")
            + (", gas at " + Amounts.format(report.gasPrice(), GWEI_DECIMALS) + " gwei"),
        Optional.of(chainId),
        report.client(),
        Optional.of(report.gasPrice()),
        profile,
        new Assessment.ValidatorSource(
            validators.advise(RegistryRules.UNBONDING_MIN),
            validators.kind(),
            validators.failure().map(_ -> validators.describe())),
        report.warnings(),
        Stream.concat(
                ChainPreflight.problems(report).stream(), deploymentProblem(report, costs).stream())
            .toList());
  }

  /**
   * Returns a problem if the chain allows too little gas to deploy the contracts. {@link
   * ChainPreflight} omits this check, because it also runs on chains that already have them.
   */
  private static Optional<String> deploymentProblem(ProbeReport report, StateGas costs) {
    long needed = GasEstimates.creationGas(TokenBridge.BINARY, costs);
    long allowed = report.profile().transactionGasMax();
    return costs.isRepriced() && needed > allowed
        ? Optional.of(
            "deploying the contracts needs about "
                + needed
                + " gas in a transaction, and the chain allows "
                + allowed
                + ": raise its block gas limit before `mallard deploy`")
        : Optional.empty();
  }

  /** Returns {@code base} with the overrides applied. An invalid override is a usage error. */
  public static ChainProfile override(
      ChainProfile base, Map<String, String> overrides, Feedback feedback) {
    Map<ProfileKey, String> values = new HashMap<>(base.settings());
    overrides.forEach((name, value) -> values.put(key(name, feedback), value));
    return ChainProfile.read(
        key -> Optional.ofNullable(values.get(key)),
        (key, remedy) -> {
          throw feedback.usageError(key + " '" + values.get(key) + "': " + remedy);
        });
  }

  private static ProfileKey key(String name, Feedback feedback) {
    return ProfileKey.find(name)
        .orElseThrow(() ->
            feedback.usageError(
                "--profile '" + name + "' is not one of " + List.of(ProfileKey.values())));
  }
}
