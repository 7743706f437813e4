package dev.mallard.operations.flow.register;

import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Creates plans whose steps change a chain in memory. */
public final class FakePlan {
  private FakePlan() {}

  private record Payer(Plan.Estimate fixed) implements Plan.Payer {
    @Override
    public Plan.Estimate estimate(BigInteger cost, BigInteger sent) {
      return fixed;
    }

    @Override
    public IOException explain(Step step, IOException failure) {
      return failure;
    }
  }

  public static Plan of(String description, BooleanSupplier isDone, Runnable effect) {
    return of(
        List.of(new Step(description, 0, isDone::getAsBoolean, Work.none().after(effect::run))));
  }

  public static Plan of(List<Step> steps) {
    return of(steps, null);
  }

  public static Plan of(List<Step> steps, Plan.Estimate estimate) {
    return new Plan(new Payer(estimate), BigInteger.ZERO, steps);
  }
}
