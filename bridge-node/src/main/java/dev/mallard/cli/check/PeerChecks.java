package dev.mallard.cli.check;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.picsou.internal.net.PeerProbe;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Connects to peers to check that each is at its registered endpoint and accepts this node. */
record PeerChecks(PeerProbe probe, SetupStage stage) {
  private static final int CONCURRENT_PROBES_MAX = 8;

  /**
   * A peer to which a test connection is made.
   *
   * @param key the expected bridge key; empty to accept any validator of the chain
   * @param endpoint empty if the registry entry has no valid host and port
   */
  record Target(String name, RsmId rsm, Optional<BridgeAddress> key, Optional<Endpoint> endpoint) {
    /**
     * Adds the peer's chain to the title of a check's result, if the peer is known only by a
     * configured network address. Other peers are identified by their bridge keys.
     */
    Finding complete(Finding row) {
      return key.isEmpty() ? row.about(rsm) : row;
    }

    /** Returns a target for each validator in the registry except this node. */
    static List<Target> of(Registry registry, BridgeAddress self) {
      return registry.entries().stream()
          .filter(entry -> !entry.validator().key().equals(self))
          .map(entry ->
              new Target(
                  "peer " + registry.table().nameOf(entry.validator().index()),
                  registry.table().rsm(),
                  Optional.of(entry.validator().key()),
                  entry.address()))
          .toList();
    }
  }

  List<Finding> run(List<Target> targets) throws InterruptedException {
    List<Future<Finding>> futures = new ArrayList<>();
    List<Finding> rows = new ArrayList<>();
    try (ExecutorService executor = Executors.newFixedThreadPool(CONCURRENT_PROBES_MAX)) {
      targets.forEach(target ->
          futures.add(executor.submit(ChainNames.inherit(() -> target.complete(check(target))))));
      for (Future<Finding> future : futures) {
        rows.add(future.get());
      }
    } catch (ExecutionException bug) {
      throw new IllegalStateException(bug);
    }
    return rows;
  }

  private Finding check(Target target) {
    if (target.endpoint().isEmpty()) {
      return Finding.error(
          Code.PEER,
          target.name(),
          "its registry entry names no host and port",
          "ask its operator to run `mallard validator join` again");
    }
    Endpoint endpoint = target.endpoint().get();
    try {
      PeerProbe.ProbeResult response = probe.probe(endpoint, target.rsm());
      if (!response.replica().rsm().equals(target.rsm())
          || !target.key().map(response.replica().key()::equals).orElse(true)) {
        return Finding.error(
            Code.PEER,
            target.name(),
            endpoint
                + ": validator "
                + response.replica().key()
                + " of "
                + chainLabel(response.replica().rsm())
                + " responded instead",
            "its endpoint belongs to another node: ask its operator");
      }
      return response.isCompatible()
          ? Finding.ok(Code.PEER, target.name(), endpoint + " accepts this node")
          : Finding.error(
              Code.PEER,
              target.name(),
              endpoint + " signs for " + response.signsFor(),
              "correct chain.inbox or the inbox of its [[remote]], or ask its operator to");
    } catch (IOException unreachable) {
      if (stage.isSetup() && isSilence(unreachable)) {
        return Finding.pending(
            Code.PEER, target.name(), endpoint + ": " + unreachable.getMessage());
      }
      return Finding.error(
          Code.PEER,
          target.name(),
          endpoint + ": " + unreachable.getMessage(),
          "ask its operator whether it is running, and check the firewalls in between; transfers"
              + " stop unless enough other stake is connected");
    }
  }

  /**
   * Returns whether the failure is that of a peer that is not running, or does not know this key
   * yet.
   */
  private static boolean isSilence(IOException failure) {
    return failure instanceof SocketException
        || failure instanceof SocketTimeoutException
        || failure.getCause() instanceof EOFException;
  }
}
