package dev.mallard.chain.algorand;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.BoxNames;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** Compares a connector's options with what the algods report. All methods block. */
record DeploymentCheck(AlgorandOptions options) {
  /** Returns the settings that the applications contradict. */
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
    long lastRound = algod.status().lastRound();
    if (options.deploymentRound() > lastRound) {
      mistakes.add(
          new Mistake(
              AlgorandProvider.DEPLOYMENT,
              Long.toString(options.deploymentRound()),
              "write the round in which the Outbox was created; the newest round is " + lastRound));
    }
    return mistakes;
  }

  /** Returns one check for each algod. */
  List<HealthCheck> liveChecks() {
    return options.algods().stream().map(this::check).toList();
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
          "set chain.algod-token-file to algod.token in algod's data folder");
    } catch (AlgodException e) {
      return new HealthCheck(
          component,
          false,
          String.valueOf(e.getMessage()),
          "start algod 5 or later, or correct chain.algod-urls");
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
