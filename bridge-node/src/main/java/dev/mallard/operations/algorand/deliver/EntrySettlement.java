package dev.mallard.operations.algorand.deliver;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.Trial;
import dev.mallard.operations.algorand.message.PendingEntries;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.apache.tuweni.bytes.Bytes;

/**
 * Executes entries that the Inbox has accepted, and gives up those that still fail after their time
 * for execution has ended ([AVM-4]). Like a bridge node, it pays for entries other than the target
 * only what their gas limits cover.
 */
final class EntrySettlement {
  private static final int GROUP_ENTRIES = 8;

  private final AlgorandChain chain;
  private final AlgorandWallet payer;
  private final MessageId target;
  private final RsmId source;
  private final SelfDelivery order;
  private final PendingEntries pending;

  EntrySettlement(AlgorandChain chain, AlgorandWallet payer, SelfDelivery order) {
    this.order = order;
    this.chain = chain;
    this.payer = payer;
    this.target = order.target();
    this.source = target.stream().source();
    this.pending = new PendingEntries(chain, source);
  }

  /**
   * Returns the work that executes or gives up the entries. Each group is simulated only after the
   * earlier ones have run.
   */
  Work settle(List<OutboxEntry> entries, Bytes pageHashes) {
    return Work.later(() -> {
      entries.forEach(entry -> order.onAttempt(entry.index()));
      return new Work.Sequence(
          entries.stream()
              .gather(Gatherers.windowFixed(GROUP_ENTRIES))
              .map(group -> bisect(group, pageHashes))
              .toList());
    });
  }

  /**
   * Returns the work that sends a simulated group, and continues with {@code next}.
   *
   * @param ifRefused plans what follows instead, given the reason of a refusal
   */
  Work attempt(Trial trial, Work next, IoFunction<String, Work> ifRefused) throws IOException {
    Optional<String> refusal = trial.refusal();
    if (refusal.isPresent()) {
      return ifRefused.apply(refusal.get());
    }
    return new Work.Attempt(
        trial.group().then(result -> noteReplies(trial.eventsIn(result))),
        next,
        failure -> {
          if (!(failure instanceof AlgodException.Rejected)) {
            throw failure;
          }
          return ifRefused.apply(String.valueOf(failure.getMessage()));
        });
  }

  private void noteReplies(List<AppEvent> events) {
    for (AppEvent event : events) {
      if (event instanceof AppEvent.Sent sent && sent.destination().equals(source)) {
        order.onReply(sent.entry().index());
      }
    }
  }

  /**
   * Executes the entries in one group. If that group is refused, this tries each half in turn, down
   * to single entries. A single entry that is still refused is given up (recorded as failed), if
   * the Inbox allows that yet.
   */
  private Work bisect(List<OutboxEntry> entries, Bytes pageHashes) {
    int half = entries.size() / 2;
    IoFunction<String, Work> ifRefused =
        why ->
            entries.size() == 1
                ? giveUp(entries.getFirst(), pageHashes, why)
                : Work.inOrder(
                    bisect(entries.subList(0, half), pageHashes),
                    bisect(entries.subList(half, entries.size()), pageHashes));
    return Work.later(() -> execute(entries, pageHashes, ifRefused));
  }

  private Work execute(
      List<OutboxEntry> entries, Bytes pageHashes, IoFunction<String, Work> ifRefused)
      throws IOException {
    if (!entries.stream().allMatch(InboxClient::canShow)) {
      return ifRefused.apply("its payload is too long for a call");
    }
    Trial trial =
        Trial.of(
            chain,
            payer,
            entries.stream()
                .map(entry ->
                    chain
                        .apps()
                        .inbox()
                        .execute(payer.signer(), source, submitter(), entry, pageHashes))
                .toList());
    boolean isTarget = entries.size() == 1 && entries.getFirst().index() == target.index();
    long paidFor = entries.stream().mapToLong(InboxClient::transactionsMax).sum();
    return !isTarget && trial.exceeds(paidFor)
        ? ifRefused.apply("it needs more transactions than its gas limit pays for")
        : attempt(trial, Work.none(), ifRefused);
  }

  private Work giveUp(OutboxEntry entry, Bytes pageHashes, String failure) throws IOException {
    long due = pending.due(entry.index());
    if (due == 0) {
      return Work.none(); // Another account has settled it.
    }
    if (!InboxClient.canShow(entry)) {
      due += chain.reader().globals().settings().windowRounds();
    }
    BridgeReader.At<SourceBox> inbox = chain.reader().source(source).orElseThrow();
    long rounds = due + 1 - inbox.value().clock(inbox.round() + 1);
    if (rounds > 0) {
      order.leave(
          entry.index(),
          failure
              + "; after round "
              + (inbox.round() + rounds)
              + ", this command gives it up if it still fails");
      return Work.none();
    }
    Trial trial =
        Trial.of(
            chain,
            payer,
            List.of(
                chain
                    .apps()
                    .inbox()
                    .giveUp(payer.signer(), source, submitter(), entry, pageHashes)));
    IoFunction<String, Work> leave =
        why -> {
          if (pending.due(entry.index()) != 0) {
            order.leave(entry.index(), why);
          }
          return Work.none();
        };
    // Record the entry as failed only if the payer has enough ALGO and the pool is not congested. A
    // low balance or congestion may be the only reason why the execution was refused, while the
    // cheaper group that gives the entry up would still pass.
    return payer.spendable() < Fees.GROUP_MAX || trial.params().feePerByte() > 0
        ? leave.apply(
            failure + "; giving it up needs 0.3 ALGO to spare, and a pool without congestion")
        : attempt(trial, Work.none(), leave);
  }

  private BridgeAddress submitter() {
    return ShortAddresses.ofAccount(payer.address());
  }
}
