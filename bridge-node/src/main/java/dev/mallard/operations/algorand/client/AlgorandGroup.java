package dev.mallard.operations.algorand.client;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.plan.Plan.Ready;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Dispatch;
import dev.mallard.operations.flow.send.UrgentNonces;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A planned transaction group. Unless it has been simulated already, the executor has it completed
 * with its fees, its references and its validity window.
 *
 * @param apps the applications that it calls, whose errors explain a refusal
 */
public record AlgorandGroup(AlgorandWallet from, Optional<BridgeApps> apps, Content content)
    implements Dispatch.Sendable<AlgorandGroup.Result> {
  /**
   * The number of rounds for which a payment stays valid. After them, it has either executed or
   * never will.
   */
  private static final int PAYMENT_VALID_ROUNDS = 50;

  /** The transactions of a group. */
  public sealed interface Content {}

  /** Calls that are sent together. */
  public record Calls(List<Transaction> calls) implements Content {}

  /**
   * Transactions that move funds, and would do so twice if they were built and sent again. The last
   * one's id identifies the group to the user.
   *
   * @param ticket for a token transfer, the name of its permanent record in the TokenBridge, by
   *     which it can be found even after its block is pruned
   */
  public record Payment(List<Transaction> calls, Optional<String> ticket) implements Content {}

  /** A complete group, which is sent exactly as it was simulated. */
  public record Simulated(Ready ready) implements Content {}

  /**
   * An executed group.
   *
   * @param transactions one result for each planned call, or for each member of a simulated group
   */
  public record Result(Reference reference, List<ExecutedTransaction> transactions) {}

  /**
   * What the user needs to look up a sent group: a transaction id, the last valid round, and for a
   * token transfer the name of its record.
   */
  public record Reference(TransactionId id, long lastValid, Optional<String> ticket) {
    /** Returns the failure of a payment whose outcome is not known. */
    public IOException unconfirmed(AlgodException cause) {
      String advice =
          ticket
              .map(known ->
                  "Send it again only if `"
                      + follow(known)
                      + "` finds nothing after round "
                      + lastValid)
              .orElse(
                  "It can take effect until round "
                      + lastValid
                      + ": look it up before you repeat this command");
      return new IOException(
          "transaction " + id + " is unconfirmed (" + cause.getMessage() + "). " + advice, cause);
    }
  }

  private static String follow(String ticket) {
    return "mallard transfer --follow " + ticket;
  }

  @Override
  public Step.Cost cost() {
    return Step.Cost.UNKNOWN;
  }

  @Override
  public Dispatch<?, Result> dispatch(boolean isLabelled, Optional<UrgentNonces> urgent) {
    return new GroupDispatch(this);
  }

  /** Builds the group for the executor, which sends it in a single attempt without retries. */
  private static final class GroupDispatch
      implements Dispatch<AlgorandTransactions.Unsigned, Result> {
    private final AlgorandGroup planned;
    private final Algod algod;
    private final AlgorandTransactions port;
    private Optional<Reference> reference = Optional.empty();
    private int firstCall;

    GroupDispatch(AlgorandGroup planned) {
      this.planned = planned;
      this.algod = planned.from().algod();
      this.port = new AlgorandTransactions(planned.from());
    }

    @Override
    public AlgorandTransactions port() {
      return port;
    }

    @Override
    public Optional<AlgorandTransactions.Unsigned> build() throws IOException {
      return Optional.of(
          switch (planned.content()) {
            case Simulated(Ready ready) -> unsigned(ready, 0, Optional.empty());
            case Calls(List<Transaction> calls) ->
                unsigned(complete(calls, params()), 0, Optional.empty());
            case Payment payment -> build(payment);
          });
    }

    private AlgorandTransactions.Unsigned build(Payment payment) throws IOException {
      TransactionParams params = params().validFor(PAYMENT_VALID_ROUNDS);
      Optional<String> ticket = payment.ticket();
      if (ticket.isPresent()) {
        port.report(
            ("sending; it can take effect until round " + params.lastValid())
                + (". If interrupted, find it with:  " + follow(ticket.get())));
      }
      var unsigned =
          unsigned(complete(payment.calls(), params), payment.calls().size() - 1, ticket);
      if (ticket.isPresent()) {
        port.report("sending transaction " + reference.orElseThrow().id());
      }
      return unsigned;
    }

    /**
     * Returns the unsigned group, and records the id of the planned call at position {@code call}
     * as the id that identifies the group.
     */
    private AlgorandTransactions.Unsigned unsigned(Ready ready, int call, Optional<String> ticket) {
      firstCall = ready.firstCall();
      int main = firstCall + call;
      reference =
          Optional.of(
              new Reference(
                  ready.group().ids().get(main), ready.group().params().lastValid(), ticket));
      return new AlgorandTransactions.Unsigned(ready.group(), main, ticket);
    }

    private TransactionParams params() throws IOException {
      TransactionParams params = algod.transactionParams();
      if (!planned.from().genesisHash().equals(params.genesisHash())) {
        throw new AlgodException.Rejected(
            ("algod at " + algod.name() + " is on another network: its genesis hash is ")
                + (params.genesisHash().toBase64String()
                    + ", not "
                    + planned.from().genesisHash().toBase64String()));
      }
      return params;
    }

    private Ready complete(List<Transaction> calls, TransactionParams params) throws IOException {
      try {
        return planned.from().planner(planned.apps()).build(calls, params).orThrow();
      } catch (AlgodException.Rejected refused) {
        throw explain(refused);
      }
    }

    private AlgodException.Rejected explain(AlgodException.Rejected refused) throws IOException {
      return planned.apps().isEmpty()
          ? refused
          : new AlgodException.Rejected(
              planned.apps().get().explain(algod, String.valueOf(refused.getMessage())));
    }

    @Override
    public boolean mustRetry(IOException failure, int attempt) throws IOException {
      if (reference.isEmpty()) {
        throw failure; // Nothing was built, so nothing was sent.
      }
      // A payment is reported as unconfirmed, not as failed: even if this algod has dropped it,
      // another algod's pool may still hold it.
      if (planned.content() instanceof Payment && failure instanceof AlgodException unknown) {
        throw reference.get().unconfirmed(unknown);
      }
      throw failure instanceof AlgodException.Rejected refused ? explain(refused) : failure;
    }

    @Override
    public Result result(String id) {
      List<ExecutedTransaction> all = port.results();
      return new Result(
          reference.orElseThrow(),
          switch (planned.content()) {
            case Simulated _ -> all;
            case Calls(List<Transaction> calls) -> all.subList(firstCall, firstCall + calls.size());
            case Payment payment -> all.subList(firstCall, firstCall + payment.calls().size());
          });
    }
  }
}
