package dev.mallard.app.cli.validator;

import dev.mallard.family.chain.Plan;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A registration and the funding of its key as one plan, so that the owner's balance must cover
 * both before either is sent.
 *
 * @param preparation runs after the user has confirmed, and before the first transaction
 */
record JoinPlan(Plan registration, Plan funding, Preparation preparation) implements Plan {
  /** Local work that must be complete before anything is paid. */
  @FunctionalInterface
  interface Preparation {
    void run() throws IOException;
  }

  JoinPlan after(Preparation first) {
    return new JoinPlan(registration, funding, first);
  }

  @Override
  public Plan remaining() throws IOException {
    return new JoinPlan(registration.remaining(), funding.remaining(), preparation);
  }

  @Override
  public List<String> descriptions() {
    return both(Plan::descriptions);
  }

  @Override
  public List<String> permanentEffects() {
    return both(Plan::permanentEffects);
  }

  private List<String> both(Function<Plan, List<String>> lines) {
    return Stream.of(registration, funding).map(lines).flatMap(List::stream).toList();
  }

  @Override
  public Plan.Estimate estimate() throws IOException {
    Plan.Estimate first = registration.estimate();
    Plan.Estimate second = funding.estimate();
    return new Plan.Estimate(
        first.chain(),
        first.payer(),
        first.sent().add(second.sent()),
        first.fees().add(second.fees()),
        first.balance(),
        first.currency(),
        first.mayIncludeDeposits());
  }

  @Override
  public void run(Consumer<String> progress) throws IOException {
    preparation.run();
    registration.run(progress);
    funding.run(progress);
  }
}
