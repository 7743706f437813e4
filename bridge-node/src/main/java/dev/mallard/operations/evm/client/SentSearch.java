package dev.mallard.operations.evm.client;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.web3j.protocol.core.methods.response.Log;

/** Finds the entries of one stream in its Outbox's {@code Sent} logs. It caches nothing. */
public record SentSearch(DeployedChain source, BigInteger destination) {

  /**
   * An entry that the Outbox has sent.
   *
   * @param acc the stream's accumulator after this entry
   * @param block the number of the block in which the entry was sent
   */
  public record Sent(StreamId stream, OutboxEntry entry, Hash32 acc, long block) {
    /**
     * Returns the entry's hash, which is the value that the stream's accumulator chains ([OUT-1]).
     */
    public Hash32 hash() {
      return logged().hash();
    }

    /** Converts the entry to the struct that the Inbox's functions take. */
    public Inbox.Entry forInbox() {
      return InboxCalls.entry(entry);
    }

    public LoggedEntry logged() {
      return new LoggedEntry(stream, entry, acc);
    }

    /** Returns the message ID by which users refer to the entry. */
    public MessageId id() {
      return new MessageId(stream, entry.index());
    }
  }

  /**
   * Extracts the entries for one destination from arbitrary logs, such as those of a transaction.
   */
  public static List<Sent> in(List<Log> logs, ChainFile file, BigInteger destination) {
    return EventLogs.of(logs, file.outbox(), Outbox.SENT_EVENT, destination.longValue()).stream()
        .map(log -> read(file, log))
        .toList();
  }

  /** Returns the number of entries that the Outbox has sent. */
  public long count() throws IOException {
    return source.read(source.outboxReader().stream(destination)).count();
  }

  /** Finds an entry that is known to have been sent. */
  public Sent require(long index) throws IOException {
    String missing =
        source.rpcLabel() + " lacks the log of entry " + index + ": use an archive RPC";
    return at(index).orElseThrow(() -> new IOException(missing));
  }

  /** Finds the entry with the given index. */
  public Optional<Sent> at(long index) throws IOException {
    return source
        .events(source.file().outbox(), Outbox.SENT_EVENT, destination, BigInteger.valueOf(index))
        .newest()
        .map(this::read);
  }

  /** Finds the newest entry that satisfies the predicate. */
  public Optional<Sent> newest(Predicate<Sent> filter) throws IOException {
    return source
        .events(source.file().outbox(), Outbox.SENT_EVENT, destination)
        .newest(log -> filter.test(read(log)))
        .map(this::read);
  }

  /**
   * Searches backwards for the newest entry that satisfies the predicate, from the end of the block
   * that holds entry {@code index}. It fetches few logs if the match is close to that block.
   * Returns empty if the RPC lacks entry {@code index}.
   */
  public Optional<Sent> newestNear(long index, Predicate<Sent> filter) throws IOException {
    Optional<Sent> start = at(index);
    if (start.isEmpty()) {
      return start;
    }
    return source
        .events(source.file().outbox(), Outbox.SENT_EVENT, destination)
        .newestNear(start.get().block(), log -> filter.test(read(log)))
        .map(this::read);
  }

  /**
   * Returns those of {@code hashes} that are the hash of an entry with an index from {@code first}
   * to {@code last}. The caller must know that these entries were sent by block {@code lastBlock}.
   *
   * @throws IOException if the RPC lacks one of the entries, or serves a match from another fork
   */
  public Set<Hash32> among(long first, long last, long lastBlock, Set<Hash32> hashes)
      throws IOException {
    AtomicLong missing = new AtomicLong(last);
    Map<Hash32, Log> matches = new HashMap<>();
    Optional<Log> end =
        source
            .events(source.file().outbox(), Outbox.SENT_EVENT, destination)
            .newestNear(
                Math.min(require(last).block(), lastBlock),
                log -> {
                  Sent sent = read(log);
                  long index = sent.entry().index();
                  if (missing.compareAndSet(index, index - 1) && hashes.contains(sent.hash())) {
                    matches.put(sent.hash(), log);
                  }
                  return index <= first;
                });
    if (end.isEmpty() || missing.get() >= first) {
      throw new IOException(source.rpcLabel() + " lacks the log of entry " + missing);
    }
    Set<Hash32> canonical = new HashSet<>();
    for (Log log : matches.values()) {
      long block = log.getBlockNumber().longValueExact();
      Hash32 hash = Hash32.fromHex(log.getBlockHash());
      if (block > lastBlock
          || (canonical.add(hash)
              && !source.chain().blocks().header(block).ref().hash().equals(hash))) {
        throw new IOException(
            source.rpcLabel() + " returned a log of block " + block + " from another fork");
      }
    }
    return Set.copyOf(matches.keySet());
  }

  private Sent read(Log log) {
    return read(source.file(), log);
  }

  /** Decodes a {@code Sent} log of the given chain. */
  public static Sent read(ChainFile file, Log log) {
    try {
      SentLog sent = SentLog.decode(log);
      StreamId stream = new StreamId(file.id(), sent.destination());
      return new Sent(stream, sent.entry(), sent.acc(), log.getBlockNumber().longValueExact());
    } catch (IOException malformed) {
      throw new IllegalArgumentException(malformed.getMessage(), malformed);
    }
  }
}
