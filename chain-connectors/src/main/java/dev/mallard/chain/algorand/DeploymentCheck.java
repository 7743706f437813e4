package dev.mallard.chain.algorand;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.AlgodInventory;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.BlockHistory;
import dev.mallard.chain.algorand.internal.algod.BoxNames;
import dev.mallard.chain.algorand.internal.algod.MissingUpgrade;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** Compares a connector's options with what the algods report. All methods block. */
record DeploymentCheck(AlgorandOptions options) {
  static final String HISTORY = "algod history";

  /**
   * Returns the configured settings that contradict the deployed Outbox or the chain's newest
   * round.
   */
  List<Mistake> mistakes(Algod algod, RsmId chain) throws AlgodException {
    Optional<Application> outbox =
        application(algod, options.outbox())
            .filter(found ->
                found.uint64("inbox").isPresent() && found.bytes("destinations").isPresent());
    if (outbox.isEmpty()) {
      return List.of(
          new Mistake(
              AlgorandProvider.OUTBOX,
              Long.toString(options.outbox()),
              "write the id of the Outbox application; this network has no Outbox with this id"));
    }
    List<Mistake> mistakes = new ArrayList<>();
    compare(outbox.get(), "chain", "id", chain.value()).ifPresent(mistakes::add);
    compare(outbox.get(), "inbox", AlgorandProvider.INBOX, options.inbox())
        .ifPresent(mistakes::add);
    compare(outbox.get(), "registry", AlgorandProvider.REGISTRY, options.registry())
        .ifPresent(mistakes::add);
    long lastRound = algod.stateRound();
    if (options.deploymentRound() > lastRound) {
      mistakes.add(
          new Mistake(
              AlgorandProvider.DEPLOYMENT,
              Long.toString(options.deploymentRound()),
              "write the round in which the Outbox was created; the newest round is " + lastRound));
    }
    return List.copyOf(mistakes);
  }

  /**
   * Returns a health check for each algod, followed by a check of whether the working algods keep
   * enough old blocks.
   */
  List<HealthCheck> liveChecks(int quorum) {
    List<HealthCheck> checks = new ArrayList<>();
    List<BlockHistory> histories = new ArrayList<>();
    for (URI url : options.algodUrls()) {
      Algod algod = new Algod(url, options.tokenOf(url));
      HealthCheck check = check(algod);
      checks.add(check);
      if (check.ok()) {
        try {
          histories.add(
              new AlgodInventory(url, options.tokenOf(url)).history(algod.status().lastRound()));
        } catch (AlgodException e) {
          checks.add(
              new HealthCheck(HISTORY, false, "not read: " + e.getMessage(), "repeat the check"));
        }
      }
    }
    // The connector needs an old block from a quorum of the algods. So with a quorum of n, the n-th
    // longest history is the one that counts.
    histories.stream()
        .sorted(Comparator.comparingLong(BlockHistory::kept).reversed())
        .skip(quorum - 1L)
        .findFirst()
        .map(DeploymentCheck::describe)
        .ifPresent(checks::add);
    return checks;
  }

  private static HealthCheck describe(BlockHistory history) {
    return history
        .risk()
        .map(risk ->
            new HealthCheck(
                HISTORY,
                !history.isTooShort(),
                risk,
                (history.isTooShort() ? BlockHistory.REMEDY_SHORT : BlockHistory.REMEDY)
                    + "; or add an archival algod to chain.algod-urls"))
        .orElseGet(() ->
            new HealthCheck(
                HISTORY, true, "the blocks from round " + history.oldest() + " are kept", ""));
  }

  private HealthCheck check(Algod algod) {
    String component = "algod " + algod.name();
    try {
      Bytes32 genesisHash = algod.genesisHash();
      if (!genesisHash.equals(options.genesisHash())) {
        return new HealthCheck(
            component,
            false,
            "its network has the genesis hash " + genesisHash.toBase64String(),
            "correct chain.algod-urls or chain.genesis-hash");
      }
      NodeStatus status = algod.status();
      if (status.isCatchingUp()) {
        return new HealthCheck(
            component,
            false,
            "it is catching up, at round " + status.lastRound(),
            "wait until it has reached the network's round");
      }
      if (application(algod, options.outbox()).isEmpty()
          || BridgeReader.find(algod, options.outbox()).isEmpty()) {
        return new HealthCheck(
            component,
            false,
            "application "
                + options.outbox()
                + " is not an Outbox whose applications have programs that this release serves",
            "correct chain.outbox-app");
      }
      BoxNames _ = algod.boxNames(options.inbox(), Bytes.of('s'), 1);
      if (status.missingUpgrade().isPresent()) {
        MissingUpgrade upgrade = status.missingUpgrade().get();
        return new HealthCheck(
            component,
            status.lastRound() + 1 < upgrade.round(),
            "round " + status.lastRound() + "; " + upgrade.detail(),
            MissingUpgrade.REMEDY);
      }
      return new HealthCheck(
          component,
          true,
          "round "
              + status.lastRound()
              + "; the applications have programs that this release serves",
          "");
    } catch (AlgodException.Unauthorized e) {
      return new HealthCheck(
          component,
          false,
          String.valueOf(e.getMessage()),
          "write its URL as http://token:TOKEN@HOST:PORT, with algod.token from algod's data folder;"
              + " only the first of chain.algod-urls can use chain.algod-token-file instead");
    } catch (AlgodException e) {
      return new HealthCheck(
          component,
          false,
          String.valueOf(e.getMessage()),
          e instanceof AlgodException.Unreachable refused && refused.mayBeOverQuota()
              ? "check your quota, rate limit and access key at its provider, or use another algod in chain.algod-urls"
              : "start algod 5 or later, or correct chain.algod-urls");
    }
  }

  private static Optional<Mistake> compare(
      Application outbox, String field, String key, long configured) {
    long actual = outbox.uint64(field).orElse(0L);
    return actual == configured
        ? Optional.empty()
        : Optional.of(
            new Mistake(
                key,
                Long.toString(configured),
                "write " + Long.toUnsignedString(actual) + ", which the Outbox names"));
  }

  private static Optional<Application> application(Algod algod, long id) throws AlgodException {
    try {
      return Optional.of(algod.application(id));
    } catch (AlgodException.NotFound e) {
      return Optional.empty();
    }
  }
}
