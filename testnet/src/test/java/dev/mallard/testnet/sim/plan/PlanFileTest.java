package dev.mallard.testnet.sim.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.world.Mutant;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JSON format of {@link SimPlan}, and loads saved plans for other tests. */
public class PlanFileTest {
  private static final int SEEDS = 400;

  /** Returns the text of a test resource in {@code /sim}. */
  public static String text(String name) {
    try (InputStream file =
        Objects.requireNonNull(PlanFileTest.class.getResourceAsStream("/sim/" + name))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
  }

  /** Returns the plan in a test resource in {@code /sim}. */
  public static SimPlan plan(String name) {
    return plan(name, "", "");
  }

  /**
   * Returns the plan in a test resource, after replacing {@code part} of its text with {@code
   * replacement}.
   */
  public static SimPlan plan(String name, String part, String replacement) {
    String text = text(name);
    assertTrue(text.contains(part), part);
    try {
      return PlanFile.read(part.isEmpty() ? text : text.replace(part, replacement));
    } catch (PlanException broken) {
      throw new AssertionError(broken);
    }
  }

  @Test
  void plansSurviveARoundTrip() throws PlanException {
    for (long seed = 0; seed < SEEDS; seed++) {
      SimPlan plan = PlanGenerator.draw(seed);
      assertEquals(plan, PlanFile.read(PlanFile.write(plan)), "seed " + seed);
    }
  }

  @Test
  void aReloadedPlanGivesTheSameDigest() throws PlanException {
    SimPlan plan = PlanGenerator.draw(2);
    SimPlan read = PlanFile.read(PlanFile.write(plan));
    assertEquals(
        Simulation.run(plan, Mutant.NONE, false).digest(),
        Simulation.run(read, Mutant.NONE, false).digest());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "seed" : 42           | "seed" : "seven"        | line 2
          "seed" : 42           | "seeds" : 42            | property
          "seed" : 42,          | ''                      | property
          "u": 33, "r": 33      | "u": 50, "r": 33        | total stake must be at least 2u + r + 1 = 134
          "u": 33, "r": 33      | "u": 33, "r": 34        | Byzantine stake is part of the stake that may fail
          "blockMillis": 200    | "blockMillis": 0        | positive block times
          "phiBits": 256        | "phiBits": 2560         | phiBits 2560 > windowBundles 1024
          "isReordering": false | "isReordering": "maybe" | line 10
          "transfers": 400      | "transfers": 99999999   | numbers must be 0 to 1000000
          "delayMillis": 20     | "delayMillis": -20      | numbers must be 0 to 1000000
          "faults" : []         | "faults" : [{"fault": "Flood", "node": 1, "from": 1, "to": 2}] | Flood
          "faults" : []         | "faults" : [{"fault": "Crash", "node": 9, "from": 1, "to": 2}] | there is no node 9, only 0 to 7
          "faults" : []         | "faults" : [{"fault": "Crash", "node": 1, "from": 2, "to": 1}] | must begin before it ends and before 60000 ms
          "faults" : []         | "faults" : [null]            | null
          "chains" : [          | "chains" : [null,            | null
          "liars" : {}          | "liars" : {"1": null}        | null
          "liars" : {}          | "liars" : {"1": ["SINGS"]}   | SINGS
          "liars" : {}          | "liars" : {"0": ["NO_ACKS"]} | Byzantine replicas of side a have stake 40, at most r = 33
          """)
  void anInvalidPlanIsRejectedWithTheReason(String original, String replacement, String message) {
    String text = text("calm.json");
    assertTrue(text.contains(original), original);
    PlanException refused =
        assertThrows(PlanException.class, () -> PlanFile.read(text.replace(original, replacement)));
    assertTrue(String.valueOf(refused.getMessage()).contains(message), refused.getMessage());
  }
}
