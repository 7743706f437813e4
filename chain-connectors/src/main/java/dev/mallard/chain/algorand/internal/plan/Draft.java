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
 * A group while it is being planned: the caller's transactions, and what has been added to them.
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
   * Creates a draft without additions.
   *
   * @param sponsoredDeposit present if the first call's sender gets its fee by a payment just
   *     before that call; what its account lacks of the minimum balance, which that payment adds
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

  /** A filler that issues inner calls comes first, so that the other calls can use their budget. */
  int firstCall() {
    return (innerCalls > 0 ? 1 : 0) + (sponsoredDeposit.isPresent() ? 1 : 0);
  }

  int size() {
    return transactions().size();
  }

  /**
   * Returns the group with the given fee on the payer's first transaction. If the pool is
   * congested, each of the payer's transactions gets its own price out of that fee, or in excess of
   * it.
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

  /** Adds fillers until the group has the given size, and returns whether it was smaller. */
  boolean growTo(long size, String purpose) throws AlgodException.Rejected {
    boolean isSmaller = size() < size;
    while (size() < size) {
      addFiller(purpose);
    }
    return isSmaller;
  }

  /**
   * Adds the budget of {@code count} application calls. They are inner calls as far as possible.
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
      // Equal transactions would have the same id.
      Transaction call = filler.orElseThrow().apply(count).withFee(0).withNote(Bytes.of(i));
      transactions.add(count > 0 ? 0 : transactions.size(), call);
    }
    if (transactions.stream().noneMatch(this::isFromPayer)) {
      transactions.add(Transaction.pay(payer, payer.address(), 0));
    }
    return transactions;
  }

  /** Puts each reference where it takes the fewest slots, and returns whether all fit. */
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

  /** Other senders pay nothing unless they are sponsored, because they need not have a balance. */
  private List<Long> payersCongestionFees(Group group) {
    List<Transaction> measured = new ArrayList<>(group.transactions());
    if (sponsoredDeposit.isPresent()) {
      // The amount depends on these fees, so the longest one is measured.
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
