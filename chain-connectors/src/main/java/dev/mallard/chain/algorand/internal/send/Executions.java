package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** Plans groups that execute entries, within what the entries' gas limits pay for ([AVM-4]). */
public record Executions(GroupSender sender, InboxClient inbox, RsmId source) {
  /**
   * Up to this fee of a congested pool, in microALGO a byte, the node pays the surcharge itself. An
   * accepted entry's time for execution keeps running during congestion, so waiting could make a
   * deliverable message fail.
   *
   * <p>The node pays a higher fee only if the entries' gas limits cover it.
   */
  static final long FEE_PER_BYTE_MAX = 64;

  /**
   * An entry to execute or give up. If the Inbox may have dropped the entry's hash, {@code
   * pageHashes} holds the hashes of its neighbours in the Inbox's page, which prove it.
   */
  record Candidate(OutboxEntry entry, Bytes pageHashes) {}

  /**
   * Plans a group that executes the entries after the given calls. Budget and references are pooled
   * in a group, so only their total is limited. Inner transactions are limited for each entry.
   *
   * @param baseFee the fee that the given calls have on their own
   */
  Plan plan(List<Transaction> base, long baseFee, List<Candidate> candidates)
      throws ChainUnavailableException {
    List<Transaction> calls = new ArrayList<>(base);
    candidates.forEach(each ->
        calls.add(
            inbox.execute(
                sender.account(), source, sender.key(), each.entry(), each.pageHashes())));
    return sender.plan(calls, ready -> limit(ready, base.size(), baseFee, candidates));
  }

  private static Plan limit(
      Plan.Ready ready, int baseCalls, long baseFee, List<Candidate> candidates) {
    long allowed = 0;
    for (int i = 0; i < candidates.size(); i++) {
      OutboxEntry entry = candidates.get(i).entry();
      allowed += InboxClient.transactionsMax(entry);
      if (ready.simulation().transactions().get(ready.firstCall() + baseCalls + i).tree().count()
          > InboxClient.transactionsMax(entry)) {
        return new Plan.Failed(
            "entry " + entry.index() + " needs more transactions than its gas limit pays for");
      }
    }
    boolean paysSurcharge = ready.feePerByte() > 0 && ready.feePerByte() <= FEE_PER_BYTE_MAX;
    return (paysSurcharge ? ready.usageFee() : ready.fee()) - baseFee
            <= allowed * ready.group().params().minFee()
        ? ready
        : new Plan.Failed(
            "the fee of " + Fees.format(ready.fee()) + " is more than the gas limit pays for");
  }

  Plan planGivingUp(Candidate candidate) throws ChainUnavailableException {
    return sender.plan(
        List.of(
            inbox.giveUp(
                sender.account(),
                source,
                sender.key(),
                candidate.entry(),
                candidate.pageHashes())));
  }
}
