package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.BoxReference;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.References;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The outcome of a simulated group. After a failure, the other fields describe the part that ran.
 *
 * @param round the round whose state was used
 * @param budgetAdded the applications' opcode budget, without any extra budget of the simulation
 * @param undeclared the boxes, accounts, assets and applications that the group used without
 *     declaring them; the references of one element must be declared in the same transaction
 */
public record Simulation(
    long round,
    Optional<String> failure,
    List<ExecutedTransaction> transactions,
    long budgetAdded,
    long budgetConsumed,
    long logicSignatureBudgetConsumed,
    List<References> undeclared) {
  /** The most extra opcode budget that algod grants. */
  private static final int EXTRA_BUDGET = 320_000;

  private static final int REFERENCES_MAX = Group.SIZE_MAX * References.COUNT_MAX;

  /**
   * The limit on each list of undeclared references in a response. Even a full group can name fewer
   * pairs of an account with an asset or an application.
   */
  private static final int UNDECLARED_MAX = 1_000;

  /** Which limits a simulation applies. Signatures made with keys are never needed. */
  public enum Mode {
    /** Applies all limits of the chain. */
    STRICT(0),
    /**
     * Allows undeclared references, and more opcode budget for applications than a group can have.
     */
    RELAXED(EXTRA_BUDGET);

    private final int extraBudget;

    Mode(int extraBudget) {
      this.extraBudget = extraBudget;
    }
  }

  public Simulation {
    transactions = List.copyOf(transactions);
    undeclared = List.copyOf(undeclared);
  }

  /** Returns the inner transactions at all depths. */
  public List<ExecutedTransaction> innerTransactions() {
    return transactions.stream().flatMap(top -> top.tree().skip(1)).toList();
  }

  static Bytes request(Group group, Mode mode) {
    MsgpackMap transactions =
        MsgpackMap.EMPTY.withList("txns", group.unsigned(), MsgpackMap::toValue);
    return MsgpackMap.EMPTY
        .withList("txn-groups", List.of(transactions), MsgpackMap::toValue)
        .with("allow-empty-signatures", true)
        .with("allow-unnamed-resources", mode == Mode.RELAXED)
        .with("extra-opcode-budget", mode.extraBudget)
        .encoded();
  }

  static Simulation parse(byte[] body, UnaryOperator<String> printable) {
    MsgpackMap response = MsgpackValue.parse(body).map();
    List<MsgpackMap> groups = response.get("txn-groups").list(1, MsgpackValue::map);
    if (groups.size() != 1) {
      throw new IllegalArgumentException("expected the simulation of one group");
    }
    MsgpackMap group = groups.getFirst();
    List<MsgpackMap> results = group.get("txn-results").list(Group.SIZE_MAX, MsgpackValue::map);
    TransactionCount count = new TransactionCount();
    List<ExecutedTransaction> transactions =
        results.stream()
            .map(each -> ExecutedTransaction.ofResult(each.get("txn-result").map(), count))
            .toList();
    return new Simulation(
        response.get("last-round").uint64(),
        Optional.of(group.get("failure-message").text())
            .filter(text -> !text.isEmpty())
            .map(printable),
        transactions,
        budgetAdded(transactions),
        group.get("app-budget-consumed").uint64(),
        results.stream().mapToLong(each -> each.get("logic-sig-budget-consumed").uint64()).sum(),
        undeclared(group.get("unnamed-resources-accessed").map()));
  }

  /**
   * Computes the opcode budget that the application calls add. Algod's own figure is unusable: for
   * each inner group, even a payment, it counts one call's budget, and the simulation's extra
   * budget once more.
   */
  private static long budgetAdded(List<ExecutedTransaction> transactions) {
    return Group.BUDGET_PER_CALL
        * transactions.stream()
            .flatMap(ExecutedTransaction::tree)
            .filter(ExecutedTransaction::isApplicationCall)
            .count();
  }

  /**
   * Decodes the references that the group used without declaring them, in a fixed order, because
   * algod's is random. Pairs of an account with an asset or application come first, because both
   * must fit into one transaction.
   */
  private static List<References> undeclared(MsgpackMap unnamed) {
    long extraBoxes = unnamed.get("extra-box-refs").uint64();
    if (extraBoxes < 0 || extraBoxes > REFERENCES_MAX) {
      throw new IllegalArgumentException("too many extra box references");
    }
    return Stream.of(
            unnamed
                .get("asset-holdings")
                .list(
                    UNDECLARED_MAX,
                    each ->
                        account(each.map().get("account"))
                            .and(References.asset(each.map().get("asset").uint64()))),
            unnamed
                .get("app-locals")
                .list(
                    UNDECLARED_MAX,
                    each ->
                        account(each.map().get("account"))
                            .and(References.application(each.map().get("app").uint64()))),
            unnamed
                .get("boxes")
                .list(
                    UNDECLARED_MAX,
                    each ->
                        References.box(
                            new BoxReference(
                                each.map().get("app").uint64(), each.map().get("name").bytes()))),
            unnamed.get("apps").list(UNDECLARED_MAX, id -> References.application(id.uint64())),
            unnamed.get("assets").list(UNDECLARED_MAX, id -> References.asset(id.uint64())),
            unnamed.get("accounts").list(UNDECLARED_MAX, Simulation::account),
            Collections.nCopies((int) extraBoxes, References.box(BoxReference.EXTRA_IO)))
        .flatMap(kind -> kind.stream().sorted(Comparator.comparing(References::toString)))
        .toList();
  }

  private static References account(MsgpackValue address) {
    return References.account(Address.parse(address.text()));
  }
}
