package dev.mallard.chain.algorand.internal.plan;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.References;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionParams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A transaction group while it is being planned: the caller's transactions, and the references and
 * fillers added to them. A filler is a call without effect that adds opcode budget and capacity for
 * references.
 */
final class Draft {
  private final List<Transaction> calls;
  private final Signer payer;
  private final Optional<IntFunction<Transaction>> filler;
  private final TransactionParams params;
  private final OptionalLong sponsoredDeposit;
  private final List<References> references = new ArrayList<>();
  private int fillers;
  private int innerCalls;

  /**
   * Creates a draft with no added references or fillers.
   *
   * @param sponsoredDeposit present if the payer sponsors the first call's sender, by paying it the
   *     fee just before that call. The value is what the sender's account lacks of the minimum
   *     balance, which is paid too
   */
  Draft(
      List<Transaction> calls,
      Signer payer,
      Optional<IntFunction<Transaction>> filler,
      TransactionParams params,
      OptionalLong sponsoredDeposit) {
    this.sponsoredDeposit = sponsoredDeposit;
    this.calls = calls.stream().map(call -> call.withFee(0)).toList();
    this.payer = payer;
    this.filler = filler;
    this.params = params;
  }

  Draft withoutAdditions() {
    return new Draft(calls, payer, filler, params, sponsoredDeposit);
  }

  /**
   * Returns the position of the caller's first transaction. It follows a sponsor's payment, and a
   * filler call that issues inner calls, which comes first so that the other calls can use their
   * opcode budget.
   */
  int firstCall() {
    return (innerCalls > 0 ? 1 : 0) + (sponsoredDeposit.isPresent() ? 1 : 0);
  }

  int size() {
    return transactions().size();
  }

  /**
   * Returns the group with the given total fee on the payer's first transaction. A congested pool
   * demands a fee of each transaction. Each of the payer's transactions then carries its own part,
   * even if the parts exceed the given fee.
   */
  Group group(long fee) throws AlgodException.Rejected {
    List<Transaction> transactions = transactions();
    while (!declareReferences(transactions)) {
      addFiller("references");
      transactions = transactions();
    }
    if (transactions.size() > Group.SIZE_MAX) {
      throw new AlgodException.Rejected("the calls and their fee need more than 16 transactions");
    }
    List<Long> own = payersCongestionFees(new Group(transactions, params));
    if (sponsoredDeposit.isPresent()) {
      transactions.set(
          firstCall() - 1, funding(sponsoredDeposit.getAsLong() + own.get(firstCall())));
    }
    long rest = Math.max(0, fee - sum(own));
    int paying = transactions.stream().map(this::isFromPayer).toList().indexOf(true);
    for (int i = 0; i < transactions.size(); i++) {
      transactions.set(i, transactions.get(i).withFee(own.get(i) + (i == paying ? rest : 0)));
    }
    return new Group(transactions, params);
  }

  /** Returns the least that the payer's transactions in a group must pay to enter the pool. */
  long congestionFee(Group group) {
    return sum(payersCongestionFees(group));
  }

  /** Returns what the payer spends or locks by its own calls, without the fee. */
  long payerBalanceNeeded() {
    return calls.stream().filter(this::isFromPayer).mapToLong(Transaction::balanceNeeded).sum()
        + sponsoredDeposit.orElse(0);
  }

  void addReferences(List<References> undeclared) {
    references.addAll(undeclared);
  }

  /**
   * Adds filler calls until the group has {@code size} transactions, and returns whether it added
   * any.
   */
  boolean growTo(long size, String purpose) throws AlgodException.Rejected {
    boolean isSmaller = size() < size;
    while (size() < size) {
      addFiller(purpose);
    }
    return isSmaller;
  }

  /**
   * Raises the group's opcode budget by adding {@code count} application calls without effect. It
   * prefers inner calls, which take none of the group's 16 places.
   *
   * @param innerTransactions how many inner transactions the group has so far
   */
  void addBudget(long count, int innerTransactions) throws AlgodException.Rejected {
    int capacity = Group.INNER_TRANSACTIONS_MAX - innerTransactions;
    for (long i = 0; i < count; i++) {
      if (fillers > 0 && capacity > 0) {
        innerCalls++;
        capacity--;
      } else {
        addFiller("opcode budget");
      }
    }
  }

  private void addFiller(String purpose) throws AlgodException.Rejected {
    if (filler.isEmpty()) {
      throw new AlgodException.Rejected("the group needs a filler call for its " + purpose);
    }
    fillers++;
    if (size() > Group.SIZE_MAX) {
      throw new AlgodException.Rejected(
          "the group needs more than 16 transactions for its " + purpose);
    }
  }

  private List<Transaction> transactions() {
    List<Transaction> transactions = new ArrayList<>(calls);
    if (sponsoredDeposit.isPresent()) {
      transactions.addFirst(funding(0));
    }
    for (int i = 0; i < fillers; i++) {
      int count = i == 0 ? innerCalls : 0;
      // The note makes each filler call unique, because equal transactions would have the same id.
      Transaction call = filler.orElseThrow().apply(count).withFee(0).withNote(Bytes.of(i));
      transactions.add(count > 0 ? 0 : transactions.size(), call);
    }
    if (transactions.stream().noneMatch(this::isFromPayer)) {
      transactions.add(Transaction.pay(payer, payer.address(), 0));
    }
    return transactions;
  }

  /**
   * Declares each needed reference in the call whose reference count it raises least, and returns
   * whether all references fit.
   */
  private boolean declareReferences(List<Transaction> transactions) {
    for (References needed : references) {
      Optional<Integer> best =
          IntStream.range(0, transactions.size())
              .boxed()
              .filter(i -> transactions.get(i).isApplicationCall())
              .filter(
                  i -> transactions.get(i).plus(needed).referenceCount() <= References.COUNT_MAX)
              .min(Comparator.comparingInt(i -> slots(transactions.get(i), needed)));
      if (best.isEmpty()) {
        return false;
      }
      transactions.set(best.get(), transactions.get(best.get()).plus(needed));
    }
    return true;
  }

  private Transaction funding(long microAlgos) {
    return Transaction.pay(payer, calls.getFirst().sender().address(), microAlgos);
  }

  private boolean isSponsored(int position) {
    return sponsoredDeposit.isPresent() && position == firstCall();
  }

  /**
   * Returns, for each transaction, the fee of a congested pool that the payer bears. It is zero for
   * other senders, who need not have a balance, unless the payer sponsors them.
   */
  private List<Long> payersCongestionFees(Group group) {
    List<Transaction> measured = new ArrayList<>(group.transactions());
    if (sponsoredDeposit.isPresent()) {
      // The sponsor's payment contains the fee that is computed here, and its size affects the
      // fees. So the payment is measured with the largest amount.
      measured.set(firstCall() - 1, funding(Long.MAX_VALUE));
    }
    List<Long> fees = new Group(measured, params).congestionFees();
    return IntStream.range(0, fees.size())
        .mapToObj(
            i -> isFromPayer(group.transactions().get(i)) || isSponsored(i) ? fees.get(i) : 0L)
        .toList();
  }

  private static long sum(List<Long> fees) {
    return fees.stream().mapToLong(Long::longValue).sum();
  }

  private static int slots(Transaction call, References needed) {
    return call.plus(needed).referenceCount() - call.referenceCount();
  }

  private boolean isFromPayer(Transaction transaction) {
    return transaction.sender().address().equals(payer.address());
  }
}
