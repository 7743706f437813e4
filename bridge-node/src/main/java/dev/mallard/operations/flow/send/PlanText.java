package dev.mallard.operations.flow.send;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import java.io.IOException;
import java.util.function.Consumer;

/** Describes a plan and its cost to the user who must confirm it. */
public final class PlanText {
  private PlanText() {}

  /** Prints a plan, and fails if its payer cannot afford it. */
  public static void show(Plan plan, Consumer<String> out) throws IOException {
    Plan.Estimate estimate = plan.estimate();
    Currency currency = estimate.currency();
    boolean sends = estimate.sent().signum() > 0;
    String sent = currency.exact(estimate.sent());
    String fees = currency.estimate(estimate.fees());
    String costs =
        estimate.mayIncludeDeposits()
            ? "network fees and any deposits (minimum balances)"
            : "network costs";
    String balance = currency.balance(estimate.balance());
    out.accept("On " + chainLabel(estimate.chain()) + ", account " + estimate.payer() + " will");
    plan.descriptions().forEach(step -> out.accept("  - " + step));
    String paid = sends ? sent : "no network costs";
    String needed = "the " + sent + " that it sends";
    if (estimate.fees().signum() != 0) {
      paid = (sends ? sent + ", plus " : "") + fees + " in " + costs;
      needed = fees + " for " + costs + (sends ? ", plus " + needed : "");
    }
    out.accept("  It pays " + paid + "; it has " + balance + ".");
    plan.permanentEffects()
        .forEach(effect -> out.accept("  Permanent: " + Printable.of(effect) + "."));
    if (estimate.balance().compareTo(estimate.cost()) < 0) {
      throw new IOException(
          ("account " + estimate.payer() + " on " + chainLabel(estimate.chain()))
              + (" has " + balance + " and needs " + needed)
              + ": fund it with `mallard key send`");
    }
  }
}
