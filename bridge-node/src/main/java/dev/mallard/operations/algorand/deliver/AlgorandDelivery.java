package dev.mallard.operations.algorand.deliver;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.client.Trial;
import dev.mallard.operations.algorand.message.PendingEntries;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.flow.deliver.BundleFetch;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Delivers a stream from a user's account up to a target message. The Inbox first accepts the
 * entries. Each is then executed, or given up, which records it as failed ([AVM-3]). An accepted
 * entry can fail if it is not executed in time, so this also executes the entries after the target
 * in its bundle.
 */
public final class AlgorandDelivery {
  private static final long MIN_FEE = 1_000;
  private static final long ACCEPT_MICROALGOS = 30_000;

  private final AlgorandChain chain;
  private final AlgorandWallet payer;
  private final MessageId target;
  private final RsmId source;
  private final SelfDelivery order;
  private final PendingEntries accepted;
  private final EntrySettlement settlement;

  /** A delivery, and the simulated group that accepts it. */
  private record Acceptance(Delivery delivery, Trial trial) {}

  public AlgorandDelivery(AlgorandChain chain, AlgorandWallet payer, SelfDelivery order) {
    this.chain = chain;
    this.payer = payer;
    this.order = order;
    this.target = order.target();
    this.source = target.stream().source();
    this.accepted = new PendingEntries(chain, source);
    this.settlement = new EntrySettlement(chain, payer, order);
  }

  /**
   * Returns a plan after which the target message has been executed, or recorded as failed or
   * expired.
   */
  public Plan plan() throws IOException {
    SourceBox start = accepted.inbox();
    requireOpen(start);
    List<PageEntries> pending = pending(start);
    long cost = pending.stream().mapToLong(page -> cost(page.entries())).sum();
    long count = start.count();
    long sequence = start.sequence();
    while (count < target.index()) {
      // Only the first delivery can be simulated now, because later ones depend on it. With too low
      // a balance even that is skipped, and the shortage is reported with the plan.
      Optional<Acceptance> first =
          count == start.count() && payer.spendable() >= ACCEPT_MICROALGOS
              ? acceptance(start)
              : Optional.empty();
      Delivery delivery =
          first.isPresent() ? first.get().delivery() : order.nodes().ask(after(count, sequence));
      cost += ACCEPT_MICROALGOS + cost(delivery.entries());
      count = delivery.lastIndex();
      sequence = delivery.sequence();
    }
    String settle = "execute or give up the pending messages up to " + target;
    String deliver =
        "deliver "
            + SelfDelivery.describeRange(start.count() + 1, count)
            + " from "
            + chainLabel(source);
    String description =
        count == start.count() ? settle : pending.isEmpty() ? deliver : settle + ", and " + deliver;
    return payer.plan(
        chain.id().toString(),
        List.of(
            new Step(
                description,
                cost,
                () -> accepted.isSettledUpTo(target.index()),
                Work.later(() -> deliverAfter(0)))));
  }

  private static long cost(List<OutboxEntry> entries) {
    return MIN_FEE * entries.stream().mapToLong(InboxClient::transactionsMax).sum();
  }

  /** Plans the next part of the delivery, given the last index that has been tried. */
  private Work deliverAfter(long tried) throws IOException {
    if (tried >= target.index()) {
      if (accepted.due(target.index()) != 0) {
        throw new IOException(order.describePending(target.index()));
      }
      return Work.none();
    }
    SourceBox inbox = accepted.inbox();
    requireOpen(inbox);
    if (inbox.count() <= tried) {
      return deliverNext(inbox);
    }
    // Some entries are accepted but not yet tried, for example because another account has
    // delivered them. The Inbox's record of pending entries shows which to execute.
    List<Work> parts = new ArrayList<>();
    for (PageEntries page : pending(inbox)) {
      parts.add(settlement.settle(page.entries(), page.hashes()));
    }
    parts.add(Work.later(() -> deliverAfter(inbox.count())));
    return new Work.Sequence(parts);
  }

  /**
   * Plans the Inbox's acceptance of the next delivery, the execution of its entries, and then the
   * rest of the work.
   */
  private Work deliverNext(SourceBox inbox) throws IOException {
    Work again = Work.later(() -> deliverAfter(inbox.count()));
    Optional<Acceptance> next = acceptance(inbox);
    if (next.isEmpty()) {
      return again;
    }
    Delivery delivery = next.get().delivery();
    return settlement.attempt(
        next.get().trial(),
        Work.inOrder(
            settlement.settle(delivery.entries(), Bytes.EMPTY),
            Work.later(() -> deliverAfter(delivery.lastIndex()))),
        refusal -> {
          if (accepted.inbox().count() > inbox.count()) {
            return again;
          }
          throw new AlgodException.Rejected(
              Stream.concat(Stream.of(refusal), order.leftPending().stream())
                  .collect(Collectors.joining("\n  ")));
        });
  }

  /** Returns the next delivery, or empty if another account has delivered since the given state. */
  private Optional<Acceptance> acceptance(SourceBox inbox) throws IOException {
    try {
      StoredTable set =
          chain
              .reader()
              .trustedTable(source, inbox)
              .orElseThrow(
                  () -> new IOException("the validator set has just changed: repeat this command"));
      BridgeAddress outbox = chain.reader().stream(source).orElseThrow().value().remoteOutbox();
      return Optional.of(
          order
              .nodes()
              .ask(node ->
                  simulate(
                      after(inbox.count(), inbox.sequence()).apply(node), set.table(), outbox)));
    } catch (IOException failure) {
      if (accepted.inbox().count() > inbox.count()) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private Acceptance simulate(Delivery delivery, StakeTable set, BridgeAddress outbox)
      throws IOException {
    SelfDelivery.requireEpoch(delivery, set.epoch().number());
    Trial trial =
        Trial.of(chain, payer, chain.apps().inbox().accept(payer.signer(), delivery, set, outbox));
    // The Inbox checks its capacity for pending entries only after it has verified the certificate.
    // A refusal for lack of capacity therefore shows no fault of the bridge node that served the
    // bundles.
    Optional<String> refusal =
        trial.refusal().filter(why -> !why.endsWith("too many entries are pending"));
    if (refusal.isPresent()) {
      throw new IOException("serves bundles that the Inbox refuses: " + refusal.get());
    }
    return new Acceptance(delivery, trial);
  }

  private IoFunction<BundleSource, Delivery> after(long count, long sequence) {
    return node ->
        new BundleFetch(
                node,
                target,
                count,
                sequence,
                (entries, _) -> entries.size() <= InboxClient.DELIVERY_ENTRIES_MAX)
            .delivery();
  }

  /**
   * Fetches the accepted but unexecuted entries up to the target from bridge nodes. Entries that no
   * node can supply are left pending, unless they share the target's {@link Page}.
   */
  private List<PageEntries> pending(SourceBox inbox) throws IOException {
    List<PageEntries> found = new ArrayList<>();
    for (Page page : accepted.pages(inbox, target.index())) {
      try {
        PageEntries all =
            order
                .nodes()
                .ask(node ->
                    PageEntries.fetch(node, target.stream(), page, inbox.count(), inbox.acc()));
        found.add(
            new PageEntries(
                all.entries().stream().filter(entry -> entry.index() <= target.index()).toList(),
                all.hashes()));
      } catch (IOException unavailable) {
        if (page.due(target.index()) != 0) {
          throw unavailable;
        }
        order.leave(page.pending().getFirst(), String.valueOf(unavailable.getMessage()));
      }
    }
    return found;
  }

  private void requireOpen(SourceBox inbox) throws IOException {
    long now = chain.time().getEpochSecond();
    if (inbox.stoppedRound() != 0 && now < inbox.pausedUntil()) {
      throw new IOException(
          name() + " is paused for " + chainLabel(source) + ": try again when the pause has ended");
    }
    if (inbox.count() < target.index() && now > inbox.tableEnd()) {
      throw new IOException(
          ("the validator set of "
                  + chainLabel(source)
                  + " expired at "
                  + Instant.ofEpochSecond(inbox.tableEnd()))
              + ": nothing can be delivered until the administrator replaces it");
    }
  }

  private String name() {
    return "the Inbox of " + chain.file().label();
  }
}
