package dev.mallard.evm.message;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.family.audit.StreamProgress;
import dev.mallard.guide.AnswerPayload;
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
 * An index of the entries of one stream that move tokens, up to a pinned block. Logs are read
 * lazily from the newest entry backwards, and only as far as a query needs.
 */
public final class SentEntries {
  /** The first payload byte of a cancellation entry, as defined in SystemPayload.sol. */
  public static final int CANCELLATION = 6;

  /** An entry that moves tokens. */
  public sealed interface Entry {
    /** Returns the entry's index in its stream. */
    long index();

    /** Returns the entry hash that the accumulator covers ([OUT-1]). */
    Hash32 hash();
  }

  /**
   * A transfer that the source's TokenBridge sent.
   *
   * @param refund the ID of its refund, as {@code SystemPayload.refundOf} computes it
   */
  public record Transfer(long index, Hash32 hash, Hash32 refund, TokenTransfer tokens)
      implements Entry {}

  /**
   * A response entry that refunds a token transfer that was sent in the opposite direction.
   *
   * @param whole the complete entry, as the Outbox logged it
   */
  public record Answer(long index, Hash32 hash, Hash32 refund, TokenTransfer tokens, Sent whole)
      implements Entry {}

  /**
   * A report that the source has cancelled a payout.
   *
   * @param cause the hash of the entry of the reverse stream that caused the payout
   */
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

  /**
   * The accumulator that the Inbox must have if all of its entries are genuine: the Outbox's
   * accumulator after {@link #executed} entries. Empty until that entry has been read, or if the
   * Outbox has sent fewer entries.
   */
  private Optional<Hash32> genuineAcc = Optional.empty();

  /**
   * The lowest entry index that has been read so far, going backwards from the newest entry. Before
   * the first read it is the newest index plus one.
   */
  private long lowest;

  public SentEntries(PinnedChain source, PinnedChain destination) throws IOException {
    this.source = source;
    this.destination = destination;
    var outbox = callView(source.outbox().stream(destination.number()));
    var inbox = callView(destination.inbox().stream(source.number()));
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

  /**
   * Returns the Outbox's and the Inbox's entry counts, and whether the Inbox's entries are a prefix
   * of those that the Outbox sent.
   */
  public StreamProgress compare() throws IOException {
    if (genuineAcc.isEmpty()) {
      readDownTo(executed);
    }
    boolean isGenuine = genuineAcc.equals(Optional.of(executedAcc));
    return new StreamProgress(source.id(), destination.id(), sent, executed, isGenuine);
  }

  /** Returns the token-moving entries that the Inbox has not accepted yet. */
  public Collection<Entry> undelivered() throws IOException {
    readDownTo(executed + 1);
    return List.copyOf(byIndex.tailMap(executed, false).values());
  }

  /** Returns the entry at the given index, or empty if there is none or it moves no tokens. */
  public Optional<Entry> at(long index) throws IOException {
    readDownTo(index);
    return Optional.ofNullable(byIndex.get(index));
  }

  /**
   * Returns the entry with the given hash, or empty if the source never sent it or it moves no
   * tokens. A hash that is not indexed yet causes the whole stream to be read.
   */
  public Optional<Entry> withHash(Hash32 hash) throws IOException {
    if (!byHash.containsKey(hash)) {
      readDownTo(1);
    }
    return Optional.ofNullable(byHash.get(hash));
  }

  /**
   * Returns whether the stream contains a transfer whose index and payload hash to the given refund
   * ID (see {@link #refundOf}).
   */
  public boolean hasTransfer(Hash32 refund) throws IOException {
    readDownTo(1);
    return transfers.contains(refund);
  }

  /**
   * Returns whether the stream contains a response entry that refunds the transfer with the given
   * refund ID (see {@link #refundOf}).
   */
  public boolean hasAnswer(Hash32 refund) throws IOException {
    readDownTo(1);
    return answers.contains(refund);
  }

  private void readDownTo(long index) throws IOException {
    long wanted = Math.max(1, index);
    if (wanted >= lowest) {
      return;
    }
    var _ =
        new SentSearch(source, destination.number())
            .newest(logged -> addIfContiguous(logged) <= wanted);
    if (lowest > wanted) {
      throw new IOException(
          "the RPC of chain "
              + source.id()
              + " did not return entry "
              + (lowest - 1)
              + ": use one that keeps all logs, and check deployment-block");
    }
  }

  /**
   * Records an entry while the logs are read backwards, and returns the lowest entry index read so
   * far. An entry is ignored unless its index directly precedes the lowest index. A gap in the logs
   * therefore stops the progress, which the caller detects.
   */
  private long addIfContiguous(Sent next) {
    if (next.entry().index() == lowest - 1) {
      lowest--;
      if (lowest == executed) {
        genuineAcc = Optional.of(next.acc());
      }
      decode(next).ifPresent(this::addToIndex);
    }
    return lowest;
  }

  private void addToIndex(Entry entry) {
    byIndex.put(entry.index(), entry);
    byHash.put(entry.hash(), entry);
    if (entry instanceof Transfer transfer) {
      transfers.add(transfer.refund());
    } else if (entry instanceof Answer answer) {
      answers.add(answer.refund());
    }
  }

  private Optional<Entry> decode(Sent logged) {
    long index = logged.entry().index();
    Bytes payload = logged.entry().payload();
    if (!logged.entry().has(OutboxEntry.SYSTEM)) {
      return logged
          .transfer(source.file())
          .map(tokens -> new Transfer(index, logged.hash(), refundOf(index, payload), tokens));
    }
    if (payload.get(0) == CANCELLATION) {
      return Optional.of(
          new Cancellation(index, logged.hash(), Hash32.of(payload.toArrayUnsafe(), 1)));
    }
    AnswerPayload answer = AnswerPayload.of(logged.entry()).orElse(null);
    if (answer == null || !answer.sender().equals(destination.file().bridge())) {
      return Optional.empty();
    }
    if (answer.isExecuted() && destination.version().has(CLAIMS)) {
      // A response that reports success to the TokenBridge can only answer a forged message.
      // Only version 1 contracts pay a refund for it.
      return Optional.empty();
    }
    Hash32 refund = refundOf(answer.index(), answer.echo());
    return TokenTransfer.read(answer.echo())
        .map(tokens -> new Answer(index, logged.hash(), refund, tokens, logged));
  }

  /**
   * Returns a transfer's refund ID: a hash of its index and payload, as {@code
   * SystemPayload.refundOf} computes it.
   */
  public static Hash32 refundOf(long index, Bytes payload) {
    byte[] words = new byte[2 * Hash32.HASH_BYTES];
    ByteBuffer.wrap(words).putLong(Hash32.HASH_BYTES - Long.BYTES, index);
    KeccakAccumulator.keccak(payload.toArray()).copyTo(words, Hash32.HASH_BYTES);
    return KeccakAccumulator.keccak(words);
  }
}
