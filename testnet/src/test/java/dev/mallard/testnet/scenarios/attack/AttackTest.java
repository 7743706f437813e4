package dev.mallard.testnet.scenarios.attack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@code mallard testnet attack --all-at-once}. */
@Tag("system")
@Tag("daily")
@Tag("alone")
final class AttackTest {
  private static final Duration TIME = Duration.ofSeconds(15);
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

  @TempDir private Path temp = Path.of("");

  @Test
  @Tag("G-4")
  void nodesSurviveSimultaneousAttacks() throws IOException {
    List<Attack> attacks =
        Attack.all().stream().filter(attack -> attack.attacker() != Attacker.ACCOUNT).toList();
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(temp.resolve("network")), "1,1,1,1/1");
    try (LocalNetwork network = NetworkStarter.start(plan, line -> {}, begun -> {});
        AttackRun run = new AttackRun(network, line -> {}, RECOVERY_TIMEOUT)) {
      AttackResult result = run.run("all at once", attacks, TIME);
      assertEquals(List.of(), result.nodeFailures(), result::toString);
      assertEquals(List.of(), result.errors());
      assertTrue(run.restore(), "all nodes that were not slashed are ready");
    }
  }

  @Test
  void anAttackThatCannotBeMadeIsNotReportedAsWithstood() throws IOException {
    List<Attack> attacks =
        Attack.all().stream().filter(attack -> attack.attacker() == Attacker.VALIDATOR).toList();
    NetworkPlan plan = NetworkPlan.of(new NetworkFolder(temp.resolve("network")), "1/1");
    try (LocalNetwork network = NetworkStarter.start(plan, line -> {}, begun -> {});
        AttackRun run = new AttackRun(network, line -> {}, RECOVERY_TIMEOUT)) {
      IOException refused =
          assertThrows(IOException.class, () -> run.run("all at once", attacks, Duration.ZERO));
      assertTrue(refused.toString().contains("less than 1/3"), refused::toString);

      Attack broken =
          new Attack(
              "broken",
              Attacker.STRANGER,
              "does nothing",
              _ -> {
                throw new IOException("no funds");
              });
      List<String> findings = run.run("one", List.of(broken), Duration.ZERO).findings();
      assertTrue(
          findings.contains("broken could not be carried out: no funds"), findings::toString);
      assertTrue(run.restore(), "the other attacks can still end");
    }
  }
}
