package dev.mallard.operations.flow.connect;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.flow.connect.Connection.Outcome;
import dev.mallard.operations.flow.connect.Dialog.Result;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Connects two chains in one run, by waiting for the other chain's administrator. Whenever it can
 * continue, it refreshes both chains and starts a new {@link Connection}, which makes all the
 * checks of a separate run. Only the {@link Review} carries over, so the run can be interrupted at
 * any time.
 */
public final class WaitingConnection {
  /**
   * How many attempts in a row may fail although both chains respond. An RPC error does not
   * reliably say whether it is transient, so an error counts as permanent if it recurs.
   */
  private static final int FAILURES_MAX = 5;

  /**
   * The most batches of transactions in a run. It bounds the gas spent if an RPC node keeps
   * reporting completed steps as missing.
   */
  private static final int BATCHES_MAX = 50;

  private static final int REMEMBERED_LINES_MAX = 10_000;

  private final Opener firstChain;
  private final Opener secondChain;
  private final AccountKey key;
  private final ConnectionTerms terms;
  private final Dialog dialog;
  private final Review review;
  private final Set<String> printed = new HashSet<>();
  private int failures;
  private int batches;

  /** Returns a chain, which it opens at the first call that succeeds. */
  @FunctionalInterface
  public interface Opener {
    Deployment open() throws IOException;
  }

  /** Prepares a run. The order of the chains matters for the price in the terms. */
  public WaitingConnection(
      Opener first, Opener second, AccountKey key, ConnectionTerms terms, Dialog dialog) {
    this.firstChain = first;
    this.secondChain = second;
    this.key = key;
    this.terms = terms;
    this.dialog = dialog;
    this.review = new Review(terms, dialog::println);
  }

  /** Makes one attempt and does not wait, for a dry run. */
  public Result preview() throws IOException {
    Connection connection = new Connection(freshSide(), terms, dialog, Optional.of(review));
    return switch (connection.advance()) {
      case Outcome.Ended(Result result) -> result;
      case Outcome.Waiting(String awaited) -> {
        dialog.println("Next: wait for " + connection.awaited().orElse(awaited) + ".");
        yield Result.ONLY_SHOWN;
      }
    };
  }

  /** Takes steps until both chains are connected, or the administrator declines a plan. */
  public Result run(WaitProgress wait) throws IOException {
    int errors = 0;
    while (true) {
      try {
        Side first = freshSide();
        Connection connection =
            new Connection(first, terms, new VerifyingDialog(first), Optional.of(review));
        switch (connection.advance()) {
          case Outcome.Ended(Result result) -> {
            return result;
          }
          case Outcome.Waiting(String awaited) -> {
            failures = 0;
            errors = 0;
            awaitTurn(connection, first, awaited, wait);
          }
        }
      } catch (Refusal refusal) {
        throw refusal;
      } catch (IOException error) {
        // Until the validators have been shown, even an outage counts as a failure. Waiting it out
        // would postpone their review, and more candidates could register meanwhile.
        if ((!review.isShown() || bothRespond()) && ++failures == FAILURES_MAX) {
          throw error;
        }
        wait.pauseAfter(error, ++errors);
      }
    }
  }

  private void awaitTurn(Connection connection, Side first, String fallback, WaitProgress wait)
      throws IOException {
    Optional<String> awaited = Optional.of(connection.awaited().orElse(fallback));
    while (awaited.isPresent()) {
      wait.pause(awaited.get());
      review.verifyBoth(first);
      awaited = connection.awaited();
    }
  }

  /**
   * Refreshes both chains, and returns the first chain's side with current nonces. Other programs
   * may have used the key during a wait.
   */
  private Side freshSide() throws IOException {
    Deployment first = firstChain.open();
    Deployment second = secondChain.open();
    first.refresh();
    second.refresh();
    return new Side(first.as(key), second.as(key));
  }

  private boolean bothRespond() {
    for (Opener chain : List.of(firstChain, secondChain)) {
      try {
        BigInteger _ = chain.open().registry().epoch();
      } catch (IOException unreachable) {
        return false;
      }
    }
    return true;
  }

  /** Prints each line once, and verifies the chains between a plan's approval and its execution. */
  private final class VerifyingDialog implements Dialog {
    private final Side first;

    /** The plan that has passed its verification, and has not been seen to succeed. */
    private Optional<Plan> running = Optional.empty();

    VerifyingDialog(Side first) {
      this.first = first;
    }

    @Override
    public void println(String line) {
      if (printed.size() == REMEMBERED_LINES_MAX || printed.add(line)) {
        dialog.println(line);
      }
    }

    @Override
    public Result execute(List<? extends Plan> plans) throws IOException {
      running = Optional.empty();
      try {
        Result end =
            dialog.execute(plans.stream().map(plan -> plan.after(() -> verify(plan))).toList());
        onPlanEnded();
        return end;
      } catch (IOException failure) {
        // A failure is not retried if it has left an EVM transaction pending: that transaction may
        // still be mined, so a retry could pay for the step twice. On Algorand a retry is safe. The
        // chain rejects a repeated step at no cost, and a rate limit is simply set again.
        boolean isFinal =
            running
                .filter(plan -> plan.blocksPayer(failure) || failure.getCause() instanceof Refusal)
                .isPresent();
        throw isFinal ? new Refusal(failure) : failure;
      }
    }

    private void onPlanEnded() {
      if (running.isPresent()) {
        failures = 0;
      }
      running = Optional.empty();
    }

    private void verify(Plan plan) throws IOException {
      onPlanEnded();
      Comparison.requireNoError(Comparison.compare(first.chain(), first.remote()));
      review.verifyBoth(first);
      if (++batches > BATCHES_MAX) {
        throw new Refusal(
            "the connection is unfinished after "
                + BATCHES_MAX
                + " batches of transactions: check both RPC nodes, then repeat this command");
      }
      running = Optional.of(plan);
    }
  }
}
