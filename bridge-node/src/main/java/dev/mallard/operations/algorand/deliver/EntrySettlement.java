package dev.mallard.operations.algorand.deliver;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.app.AppEvent;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.InboxClient;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.send.Executions;
import dev.mallard.chain.algorand.internal.send.GroupSender;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.Trial;
import dev.mallard.operations.algorand.message.PendingEntries;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.apache.tuweni.bytes.Bytes;

/**
 * Executes pending entries, and gives up those that still fail after their window ([AVM-4]). As a
 * node does, it pays for other senders' entries only what their gas limits cover.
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

  void settle(List<OutboxEntry> entries, Bytes pageHashes) throws IOException {
    entries.forEach(entry -> order.onAttempt(entry.index()));
    for (List<OutboxEntry> group :
        entries.stream().gather(Gatherers.windowFixed(GROUP_ENTRIES)).toList()) {
      bisect(group, pageHashes);
    }
  }

  /** Sends a group, and returns why it was refused. */
  Optional<String> send(Trial trial) throws IOException {
    try {
      for (AppEvent event : trial.send()) {
        if (event instanceof AppEvent.Sent sent && sent.destination().equals(source)) {
          order.onReply(sent.entry().index());
        }
      }
      return Optional.empty();
    } catch (AlgodException.Rejected refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  private void bisect(List<OutboxEntry> entries, Bytes pageHashes) throws IOException {
    Optional<String> failure = execute(entries, pageHashes);
    if (failure.isPresent() && entries.size() == 1) {
      giveUp(entries.getFirst(), pageHashes, failure.get());
    } else if (failure.isPresent()) {
      bisect(entries.subList(0, entries.size() / 2), pageHashes);
      bisect(entries.subList(entries.size() / 2, entries.size()), pageHashes);
    }
  }

  /** Returns why the entries were not executed. */
  private Optional<String> execute(List<OutboxEntry> entries, Bytes pageHashes) throws IOException {
    if (!entries.stream().allMatch(InboxClient::canShow)) {
      return Optional.of("its payload is too long for a call");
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
    long feeMax =
        entries.stream().mapToLong(Executions::transactionsMax).sum() * trial.params().minFee();
    return !isTarget && trial.plan() instanceof Plan.Ready ready && ready.usageFee() > feeMax
        ? Optional.of("it needs more transactions than its gas limit pays for")
        : send(trial);
  }

  private void giveUp(OutboxEntry entry, Bytes pageHashes, String failure) throws IOException {
    long due = pending.due(entry.index());
    if (due == 0) {
      return; // Another account has settled it.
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
      return;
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
    // A low balance or a congested pool can refuse an execution, and still allow this smaller
    // group.
    Optional<String> refusal =
        payer.spendable() < GroupSender.GROUP_FEE_MAX || trial.params().feePerByte() > 0
            ? Optional.of(
                failure + "; giving it up needs 0.3 ALGO to spare, and a pool without congestion")
            : send(trial);
    if (refusal.isPresent() && pending.due(entry.index()) != 0) {
      order.leave(entry.index(), refusal.get());
    }
  }

  private BridgeAddress submitter() {
    return ShortAddresses.ofAccount(payer.address());
  }
}
