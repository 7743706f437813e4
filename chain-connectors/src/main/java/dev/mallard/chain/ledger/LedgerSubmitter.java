package dev.mallard.chain.ledger;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Fence;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes deliveries into a ledger. Each delivery is final when {@link #submit} returns. */
final class LedgerSubmitter implements DeliverySubmitter {
  /** The limit for entries that may be stored in the block, or returned to their senders in it. */
  private static final long ENTRIES_BYTES_MAX = 1_200_000;

  /** The limit for entries of which the block records only the outcomes: four full payloads. */
  private static final long EXECUTED_BYTES_MAX = 6 << 20;

  /**
   * How long a recipient may work without completing a fenced request. It may know nothing of the
   * {@link Fence}, or wait for another stream's maintenance.
   */
  private static final Duration RECIPIENT_ALLOWANCE = Duration.ofHours(1);

  private final LedgerDesk client;
  private final Optional<Recipient> recipient;
  private final BridgeAddress key;
  private final Runnable onWaiting;
  private volatile boolean isSourceLedger;

  LedgerSubmitter(
      LedgerDesk client, Optional<Recipient> recipient, BridgeAddress key, Runnable onWaiting) {
    this.client = client;
    this.recipient = recipient;
    this.key = key;
    this.onWaiting = onWaiting;
  }

  @Override
  public void onWaiting() {
    onWaiting.run();
  }

  @Override
  public long entriesBytesMax() {
    return recipient.isPresent() && isSourceLedger ? EXECUTED_BYTES_MAX : ENTRIES_BYTES_MAX;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    NextBlock candidate = client.blocks().after(client.blocks().recent());
    if (candidate.rejection(delivery).isPresent()) {
      candidate = client.blocks().after(client.blocks().newest());
    }
    Optional<Submission> rejection = candidate.rejection(delivery);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    LinkState link = candidate.link(delivery.stream().source());
    isSourceLedger = !link.hasContracts();
    List<OutboxEntry> stored = entriesToStore(delivery.entries(), link);
    LedgerBlock.AcceptedDelivery arrival =
        new LedgerBlock.AcceptedDelivery(
            delivery.stream().source(), key, delivery.firstIndex(), execute(delivery), stored);
    Hash32 acc = NextBlock.extend(delivery.stream(), delivery.previousAcc(), delivery.entries());
    return client
        .blocks()
        .appendOptimistically(next -> {
          boolean isAccepted = next.rejection(delivery).isEmpty();
          if (isAccepted) {
            next.accept(delivery, acc, arrival);
          }
          return isAccepted;
        })
        .<Submission>map(block -> new Submission.Sent(block.ref().hash(), block.number()))
        .orElseGet(Submission.AlreadyDelivered::new);
  }

  /**
   * Returns the entries to store in the block. Receipts are stored only if they newly confirm sent
   * entries, because a Byzantine source could otherwise fill the ledger with them. Other entries
   * are stored only if this submitter has no {@link Recipient} to execute them.
   */
  private List<OutboxEntry> entriesToStore(List<OutboxEntry> entries, LinkState link) {
    List<OutboxEntry> stored = new ArrayList<>();
    long confirmed = link.confirmed();
    for (OutboxEntry entry : entries) {
      Optional<Receipts.Report> report = Receipts.reportIn(entry);
      if (report.isPresent()
          && report.get().firstIndex() > confirmed
          && report.get().lastIndex() <= link.sent().count()) {
        confirmed = report.get().lastIndex();
        stored.add(entry);
      } else if (report.isEmpty() && recipient.isEmpty()) {
        stored.add(entry);
      }
    }
    return stored;
  }

  private List<Outcome> execute(Delivery delivery) throws ChainUnavailableException {
    if (recipient.isEmpty()) {
      Instant now = client.clock().instant();
      return delivery.entries().stream()
          .map(entry -> Recipient.refusal(entry, now).orElse(Outcome.EXECUTED))
          .toList();
    }
    try {
      return Fence.request(
          RECIPIENT_ALLOWANCE,
          () -> recipient.get().execute(delivery.stream().source(), delivery.entries()));
    } catch (IOException e) {
      throw new ChainUnavailableException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) {
    return new SubmissionStatus.Mined(
        sent.transaction(), new BlockRef(sent.nonce(), sent.transaction()), true, 0);
  }
}
