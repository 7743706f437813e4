package dev.mallard.chain.ledger;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes deliveries into a ledger. Each delivery is final when {@link #submit} returns. */
final class LedgerSubmitter implements DeliverySubmitter {
  private static final long ENTRIES_BYTES_MAX = 1_200_000;

  private final LedgerDesk desk;
  private final Optional<Recipient> recipient;
  private final BridgeAddress key;
  private final Runnable onWaiting;

  LedgerSubmitter(
      LedgerDesk desk, Optional<Recipient> recipient, BridgeAddress key, Runnable onWaiting) {
    this.desk = desk;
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
    return ENTRIES_BYTES_MAX;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    NextBlock present = desk.blocks().after(desk.blocks().recent());
    if (present.objection(delivery).isPresent()) {
      present = desk.blocks().after(desk.blocks().newest());
    }
    Optional<Submission> objection = present.objection(delivery);
    if (objection.isPresent()) {
      return objection.get();
    }
    List<OutboxEntry> kept = kept(delivery.entries(), present.link(delivery.stream().source()));
    LedgerBlock.Arrival arrival =
        new LedgerBlock.Arrival(
            delivery.stream().source(), key, delivery.firstIndex(), execute(delivery), kept);
    Hash32 acc = NextBlock.extend(delivery.stream(), delivery.previousAcc(), delivery.entries());
    return desk.blocks()
        .appendQuickly(next -> {
          boolean isTaken = next.objection(delivery).isEmpty();
          if (isTaken) {
            next.accept(delivery, acc, arrival);
          }
          return isTaken;
        })
        .<Submission>map(block -> new Submission.Sent(block.ref().hash(), block.number()))
        .orElseGet(Submission.AlreadyDelivered::new);
  }

  /**
   * Returns the entries to store in the block. Receipts are stored only if they newly confirm sent
   * entries, because a Byzantine source could otherwise fill the ledger with them. Other entries
   * are stored only if there is no recipient.
   */
  private List<OutboxEntry> kept(List<OutboxEntry> entries, LinkState link) {
    List<OutboxEntry> kept = new ArrayList<>();
    long confirmed = link.confirmed();
    for (OutboxEntry entry : entries) {
      Optional<Receipts.Report> report = Receipts.reportIn(entry);
      if (report.isPresent()
          && report.get().firstIndex() > confirmed
          && report.get().lastIndex() <= link.sent().count()) {
        confirmed = report.get().lastIndex();
        kept.add(entry);
      } else if (report.isEmpty() && recipient.isEmpty()) {
        kept.add(entry);
      }
    }
    return kept;
  }

  private List<Outcome> execute(Delivery delivery) throws ChainUnavailableException {
    if (recipient.isEmpty()) {
      Instant now = desk.clock().instant();
      return delivery.entries().stream()
          .map(entry -> Recipient.refusal(entry, now).orElse(Outcome.EXECUTED))
          .toList();
    }
    try {
      return recipient.get().execute(delivery.stream().source(), delivery.entries());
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
