package dev.mallard.family.register;

import dev.mallard.family.chain.Plan;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A plan whose steps change a chain in memory. */
public record FakePlan(List<Action> actions) implements Plan {
  /** One step. */
  public record Action(String description, BooleanSupplier isDone, Runnable effect) {}

  public static FakePlan of(String description, BooleanSupplier isDone, Runnable effect) {
    return new FakePlan(List.of(new Action(description, isDone, effect)));
  }

  @Override
  public FakePlan remaining() {
    return new FakePlan(
        actions.stream().filter(action -> !action.isDone().getAsBoolean()).toList());
  }

  @Override
  public List<String> descriptions() {
    return remaining().actions.stream().map(Action::description).toList();
  }

  @Override
  public List<String> permanentEffects() {
    return List.of();
  }

  @Override
  public Plan.Estimate estimate() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void run(Consumer<String> progress) {
    for (Action action : remaining().actions) {
      action.effect().run();
      progress.accept(action.description());
    }
  }
}
