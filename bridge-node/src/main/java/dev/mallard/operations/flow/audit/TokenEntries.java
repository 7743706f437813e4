package dev.mallard.operations.flow.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenEntry;
import dev.mallard.operations.family.model.audit.TokenEntry.Amount;
import dev.mallard.operations.family.model.audit.TokenEntry.Answer;
import dev.mallard.operations.family.model.audit.TokenEntry.Cancellation;
import dev.mallard.operations.family.model.audit.TokenEntry.Transfer;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * An index of the entries of one stream that move tokens. A look-up is empty if there is no such
 * entry, or if the {@linkplain SentLog#gap log has a gap}.
 */
final class TokenEntries {
  private final TokenAccounts sender;
  private final TokenAccounts payer;
  private final StreamEnds destination;
  private final SentLog log;
  private final NavigableMap<Long, TokenEntry> byIndex = new TreeMap<>();
  private final Map<Hash32, TokenEntry> byHash = new HashMap<>();
  private final Map<Hash32, Transfer> byRefund = new HashMap<>();
  private final Set<Hash32> answered = new HashSet<>();

  /**
   * The hashes of the receipts that cause no refund, such as those for other applications. A search
   * by hash can stop when it finds one of them.
   */
  private final Set<Hash32> otherAnswers = new HashSet<>();

  /**
   * Creates an index. {@code payer} is the TokenBridge on the destination, which pays the refunds
   * that this stream's receipts cause.
   */
  TokenEntries(Snapshot source, TokenAccounts sender, StreamEnds destination, TokenAccounts payer) {
    this.sender = sender;
    this.payer = payer;
    this.destination = destination;
    this.log = new SentLog(source, destination, this::decode);
    for (Transfer transfer : sender.recordedTransfers()) {
      log.addHash(transfer.index(), transfer.hash());
      add(transfer);
    }
  }

  SentLog log() {
    return log;
  }

  /** Returns the entries that are pending on the destination, or have not reached it. */
  List<TokenEntry> unexecuted() throws IOException {
    List<TokenEntry> entries = new ArrayList<>();
    for (long index : destination.pending()) {
      at(index).ifPresent(entries::add);
    }
    log.readUndelivered();
    entries.addAll(byIndex.tailMap(destination.accepted().count(), false).values());
    return entries;
  }

  Optional<TokenEntry> at(long index) throws IOException {
    if (!byIndex.containsKey(index)) {
      log.readDownTo(index);
    }
    return Optional.ofNullable(byIndex.get(index));
  }

  Optional<TokenEntry> withHash(Hash32 hash) throws IOException {
    log.readUntil(() -> byHash.containsKey(hash) || otherAnswers.contains(hash));
    return Optional.ofNullable(byHash.get(hash));
  }

  Optional<Transfer> withRefund(Hash32 refund) throws IOException {
    log.readUntil(() -> byRefund.containsKey(refund));
    return Optional.ofNullable(byRefund.get(refund));
  }

  boolean hasAnswer(Hash32 refund) throws IOException {
    log.readUntil(() -> answered.contains(refund));
    return answered.contains(refund);
  }

  private void add(TokenEntry entry) {
    byIndex.put(entry.index(), entry);
    byHash.put(entry.hash(), entry);
    if (entry instanceof Transfer transfer) {
      byRefund.put(transfer.refund(), transfer);
    } else if (entry instanceof Answer answer) {
      answered.add(answer.refund());
    }
  }

  private void decode(OutboxEntry entry, Hash32 hash) {
    long index = entry.index();
    Bytes payload = entry.payload();
    if (!entry.has(OutboxEntry.SYSTEM)) {
      if (entry.sender().equals(Bytes.wrap(sender.bridge().toBytes()))) {
        Amount.of(payload)
            .ifPresent(
                amount -> add(new Transfer(index, hash, sender.refundId(index, payload), amount)));
      }
    } else {
      LoggedEntry.cancelledBy(entry).ifPresent(cause -> add(new Cancellation(index, hash, cause)));
      AnswerPayload.of(entry).ifPresent(answer -> addAnswer(entry, hash, answer));
    }
  }

  private void addAnswer(OutboxEntry entry, Hash32 hash, AnswerPayload answer) {
    // Skips a receipt that causes no refund: a receipt for another application or, if the
    // TokenBridge checks its refunds, a receipt that reports success. The TokenBridge gets a
    // receipt of success only for a forged message.
    if (!answer.sender().equals(payer.bridge()) || (answer.isExecuted() && payer.checksRefunds())) {
      otherAnswers.add(hash);
      return;
    }
    Hash32 refund = payer.refundId(answer.index(), answer.echo());
    Amount.of(answer.echo())
        .ifPresent(amount -> add(new Answer(entry.index(), hash, refund, amount, entry)));
  }
}
