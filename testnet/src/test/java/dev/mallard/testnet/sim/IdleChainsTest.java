package dev.mallard.testnet.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.testnet.sim.chain.BlockProduction;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.chain.RpcFault;
import dev.mallard.testnet.sim.mutants.Mutants;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.plan.PlanBuilder;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.plan.TrafficPlan;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.Mutant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests fixed scenarios on chains that produce no block for a while. Nodes 4 to 7 validate chain b.
 */
@Tag("DLV-2")
@Tag("G-2")
@Tag("compute")
final class IdleChainsTest {
  private static SimPlan plan(ChainProfile chain, Consumer<PlanBuilder> customizer) {
    return PlanFileTest.plan("calm.json", "\"transfers\": 400", "\"transfers\": 30")
        .with(draft -> {
          draft.sides.replaceAll(side -> new SimPlan.Side(side.table(), chain));
          draft.takeoverBlocks = 12;
          customizer.accept(draft);
        });
  }

  private static void assertNeedsTimeBasedDeadlines(
      BlockProduction production, Consumer<PlanBuilder> fault) {
    SimPlan plan = plan(ChainProfile.faultFree(400, 0).withProduction(production), fault);
    assertEquals(Optional.empty(), Simulation.run(plan, Mutant.NONE, false).violation());
    Mutant blocksOnly =
        Mutants.all().stream()
            .filter(named -> named.name().equals("deadlines-in-blocks"))
            .findFirst()
            .orElseThrow()
            .mutant();
    assertEquals(
        Optional.of("G-2"),
        Simulation.run(plan, blocksOnly, false).violation().map(Violation::clause));
  }

  private static void assertNoDuplicates(SimPlan plan) {
    Simulation.Result result = Simulation.run(plan, Mutant.NONE, true);
    assertEquals(Optional.empty(), result.violation());
    assertEquals(
        List.of(),
        result.trace().events().stream()
            .filter(event -> event.kind() == Trace.Kind.REFUSED)
            .toList());
  }

  @ParameterizedTest
  @EnumSource(names = {"ON_DEMAND", "ON_DEMAND_UNDETECTED"})
  void deliveriesResumeAfterAnRpcOutage(BlockProduction production) {
    assertNeedsTimeBasedDeadlines(
        production,
        draft -> {
          draft.traffic = new TrafficPlan(1, 100, 0, 0, 0, 0);
          for (int node = 4; node < 8; node++) {
            draft.faults.add(new Fault.Rpc(node, RpcFault.DOWN, 300, 8_000));
          }
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"ON_DEMAND", "ON_DEMAND_UNDETECTED"})
  void aSilentSubmitterIsReplaced(BlockProduction production) {
    assertNeedsTimeBasedDeadlines(
        production, draft -> draft.byzantine.put(5, Set.of(Misbehaviour.SILENT_SUBMITTER)));
  }

  @ParameterizedTest
  @EnumSource
  void withoutFaultsOneValidatorPays(BlockProduction production) {
    assertNoDuplicates(
        plan(ChainProfile.faultFree(2_000, 0).withProduction(production), draft -> {}));
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 12_000})
  void aHaltOfHalfAMinuteCausesNoDuplicate(int blockMillis) {
    assertNoDuplicates(
        plan(
            ChainProfile.faultFree(blockMillis, 0),
            draft ->
                draft.faults.add(
                    new Fault.ChainHalt(1, 2L * blockMillis - 1, 2L * blockMillis + 30_000))));
  }
}
