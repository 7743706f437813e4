package dev.mallard.app.cli;

import dev.mallard.net.PeerProbe;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Probes peers to check that each is at its registered endpoint and accepts this node. */
record PeerChecks(PeerProbe probe) {
  private static final int VISITS_MAX = 8;

  /**
   * A peer to probe.
   *
   * @param key the expected bridge key; empty to accept any validator of the chain
   * @param endpoint empty if the registry entry has no valid host and port
   */
  record Target(String name, RsmId rsm, Optional<BridgeAddress> key, Optional<Endpoint> endpoint) {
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

  List<CheckRow> run(List<Target> targets) throws InterruptedException {
    List<Future<CheckRow>> visits = new ArrayList<>();
    List<CheckRow> rows = new ArrayList<>();
    try (ExecutorService visitors = Executors.newFixedThreadPool(VISITS_MAX)) {
      targets.forEach(target -> visits.add(visitors.submit(() -> check(target))));
      for (Future<CheckRow> visit : visits) {
        rows.add(visit.get());
      }
    } catch (ExecutionException bug) {
      throw new IllegalStateException(bug);
    }
    return rows;
  }

  private CheckRow check(Target target) {
    if (target.endpoint().isEmpty()) {
      return CheckRow.fail(
          target.name(),
          "its registry entry names no host and port",
          "ask its operator to run `mallard validator join` again");
    }
    Endpoint where = target.endpoint().get();
    try {
      PeerProbe.Answer answer = probe.ask(where, target.rsm());
      if (!answer.replica().rsm().equals(target.rsm())
          || !target.key().map(answer.replica().key()::equals).orElse(true)) {
        return CheckRow.fail(
            target.name(),
            where
                + ": validator "
                + answer.replica().key()
                + " of chain "
                + answer.replica().rsm()
                + " is there",
            "its endpoint is another node's: ask its operator");
      }
      return answer.isUnderstood()
          ? CheckRow.ok(target.name(), where + " accepts this node")
          : CheckRow.fail(
              target.name(),
              where + " signs for " + answer.signsFor(),
              "correct chain.inbox or the inbox of its [[remote]], or ask its operator to");
    } catch (IOException silent) {
      return CheckRow.fail(
          target.name(),
          where + ": " + silent.getMessage(),
          "ask its operator whether it runs, and look at firewalls between; the bridge works without it as long as enough stake is connected");
    }
  }
}
