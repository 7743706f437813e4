package dev.mallard.evm.message;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.evm.client.AnswerPayload;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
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
 * The entries of one stream that move tokens, up to a pinned block. Logs are read backwards, and no
 * further than a question needs.
 */
public final class SentEntries {
  /** Its kind in SystemPayload.sol. */
  public static final int CANCELLATION = 6;

  /** An entry that moves tokens. */
  public sealed interface Entry {
    /** In its stream. */
    long index();

    /** As in [OUT-1]. */
    Hash32 hash();
  }

  /**
   * A transfer of the source's TokenBridge.
   *
   * @param refund names its refund, as {@code SystemPayload.refundOf} does
   */
  public record Transfer(long index, Hash32 hash, Hash32 refund, TokenTransfer tokens)
      implements Entry {}

  /**
   * The refund of a transfer that came the other way.
   *
   * @param whole the entry itself
   */
  public record Answer(long index, Hash32 hash, Hash32 refund, TokenTransfer tokens, Sent whole)
      implements Entry {}

  /** The source has cancelled the payout that {@code cause}, an entry of the other way, brought. */
  public record Cancellation(long index, Hash32 hash, Hash32 cause) implements Entry {}

  private final PinnedChain source;
  private final PinnedChain destination;
  private final long sent;
  private final long executed;
  private final Hash32 executedAcc;
  private final NavigableMap<Long, Entry> byIndex = new TreeMap<>();
  private final Map<Hash32, Entry> byHash = new HashMap<>();
  private final Set<Hash32> transfers = new HashSet<>();
  private final Set<Hash32> answers = new HashSet<>();

  /** The Outbox's accumulator at {@link #executed}, once that is known. */
  private Optional<Hash32> genuineAcc = Optional.empty();

  /** The lowest index that was read. */
  private long lowest;

  public SentEntries(PinnedChain source, PinnedChain destination) throws IOException {
    this.source = source;
    this.destination = destination;
    var outbox = ask(source.outbox().stream(destination.number()));
    var inbox = ask(destination.inbox().stream(source.number()));
    this.sent = outbox.component1().longValueExact();
    this.executed = inbox.component1().longValueExact();
    this.executedAcc = Hash32.of(inbox.component4());
    this.lowest = sent + 1;
    if (executed == sent) {
      genuineAcc = Optional.of(Hash32.of(outbox.component2()));
    } else if (executed == 0) {
      genuineAcc = Optional.of(Hash32.ZERO);
    }
  }

  /** Both counts, and whether the Inbox has executed exactly what the Outbox sent first. */
  public StreamProgress compare() throws IOException {
    if (genuineAcc.isEmpty()) {
      readDownTo(executed);
    }
    boolean isGenuine = genuineAcc.equals(Optional.of(executedAcc));
    return new StreamProgress(source.id(), destination.id(), sent, executed, isGenuine);
  }

  /** Those that the Inbox has not reached. */
  public Collection<Entry> undelivered() throws IOException {
    readDownTo(executed + 1);
    return List.copyOf(byIndex.tailMap(executed, false).values());
  }

  /** The entry with an index, if it moves tokens. */
  public Optional<Entry> at(long index) throws IOException {
    readDownTo(index);
    return Optional.ofNullable(byIndex.get(index));
  }

  /** Empty if the source never sent it, which takes the whole stream to find out. */
  public Optional<Entry> withHash(Hash32 hash) throws IOException {
    if (!byHash.containsKey(hash)) {
      readDownTo(1);
    }
    return Optional.ofNullable(byHash.get(hash));
  }

  /** Whether the stream has the transfer that a refund names. */
  public boolean hasTransfer(Hash32 refund) throws IOException {
    readDownTo(1);
    return transfers.contains(refund);
  }

  /** Whether the stream has that refund. */
  public boolean hasAnswer(Hash32 refund) throws IOException {
    readDownTo(1);
    return answers.contains(refund);
  }

  private void readDownTo(long index) throws IOException {
    long wanted = Math.max(1, index);
    if (wanted >= lowest) {
      return;
    }
    var _ = new SentSearch(source, destination.number()).newest(one -> take(one) <= wanted);
    if (lowest > wanted) {
      throw new IOException(
          "the RPC of chain "
              + source.id()
              + " did not return entry "
              + (lowest - 1)
              + ": use one that keeps all logs, and check deployment-block");
    }
  }

  /** Takes only the next lower entry, so that a gap shows. The lowest index. */
  private long take(Sent next) {
    if (next.entry().index() == lowest - 1) {
      lowest--;
      if (lowest == executed) {
        genuineAcc = Optional.of(next.acc());
      }
      decode(next).ifPresent(this::keep);
    }
    return lowest;
  }

  private void keep(Entry entry) {
    byIndex.put(entry.index(), entry);
    byHash.put(entry.hash(), entry);
    if (entry instanceof Transfer transfer) {
      transfers.add(transfer.refund());
    } else if (entry instanceof Answer answer) {
      answers.add(answer.refund());
    }
  }

  private Optional<Entry> decode(Sent one) {
    long index = one.entry().index();
    Bytes payload = one.entry().payload();
    if (!one.entry().has(OutboxEntry.SYSTEM)) {
      return one.transfer(source.file())
          .map(tokens -> new Transfer(index, one.hash(), refundOf(index, payload), tokens));
    }
    if (payload.get(0) == CANCELLATION) {
      return Optional.of(
          new Cancellation(index, one.hash(), Hash32.of(payload.toArrayUnsafe(), 1)));
    }
    AnswerPayload answer = AnswerPayload.of(one.entry()).orElse(null);
    if (answer == null || !answer.sender().equals(destination.file().bridge())) {
      return Optional.empty();
    }
    if (answer.isExecuted() && destination.version().has(CLAIMS)) {
      return Optional.empty(); // it answers a forged message, and only version 1 pays for that
    }
    Hash32 refund = refundOf(answer.index(), answer.echo());
    return TokenTransfer.read(answer.echo())
        .map(tokens -> new Answer(index, one.hash(), refund, tokens, one));
  }

  /** The name of a transfer's refund, as {@code SystemPayload.refundOf} computes it. */
  public static Hash32 refundOf(long index, Bytes payload) {
    byte[] words = new byte[2 * Hash32.HASH_BYTES];
    ByteBuffer.wrap(words).putLong(Hash32.HASH_BYTES - Long.BYTES, index);
    KeccakAccumulator.keccak(payload.toArray()).copyTo(words, Hash32.HASH_BYTES);
    return KeccakAccumulator.keccak(words);
  }
}
