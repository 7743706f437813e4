package dev.mallard.evm.client;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Finds entries of one stream in the {@code Sent} logs of its Outbox; keeps none. */
public record SentSearch(DeployedChain source, BigInteger destination) {
  private static final KeccakAccumulator ACCUMULATOR = new KeccakAccumulator();

  /**
   * One entry.
   *
   * @param acc the accumulator after it
   */
  public record Sent(StreamId stream, OutboxEntry entry, Hash32 acc, long block) {
    /** As in [OUT-1]. */
    public Hash32 hash() {
      return ACCUMULATOR.entryHash(stream, entry);
    }

    /** What it carries, if the source's TokenBridge sent it. */
    public Optional<TokenTransfer> transfer(ChainFile source) {
      boolean isOfBridge = entry.sender().equals(Bytes.wrap(source.bridge().toBytes()));
      return isOfBridge ? TokenTransfer.read(entry.payload()) : Optional.empty();
    }

    /** As the Inbox takes it. */
    public Inbox.Entry forInbox() {
      return InboxCalls.entry(entry);
    }

    /** Until when an Inbox keeps it for a retry, in seconds; zero if it does not. */
    public BigInteger keptUntil(Inbox inbox) throws IOException {
      // The key is the hash of the arguments of `retry`.
      String arguments =
          FunctionEncoder.encodeConstructor(
              List.of(new Uint64(stream.source().value()), forInbox()));
      return ask(inbox.kept(Hash.sha3(Numeric.hexStringToByteArray(arguments))));
    }

    /** As users name it. */
    public MessageId id() {
      return new MessageId(stream, entry.index());
    }
  }

  /** The entry of an ID that a user typed. */
  public static Sent of(MessageId id, DeployedChain source) throws IOException {
    return new SentSearch(source, BigInteger.valueOf(id.stream().destination().value()))
        .at(id.index())
        .orElseThrow(() -> new IOException("message " + id + " has not been sent: check the ID"));
  }

  /** Those among any logs, such as a transaction's. */
  public static List<Sent> in(List<Log> logs, ChainFile file, BigInteger destination) {
    return EventLogs.of(logs, file.outbox(), Outbox.SENT_EVENT, destination.longValue()).stream()
        .map(log -> read(file, log))
        .toList();
  }

  /** The entry with an index. */
  public Optional<Sent> at(long index) throws IOException {
    return source
        .events(source.outbox(), Outbox.SENT_EVENT, destination, BigInteger.valueOf(index))
        .newest()
        .map(this::read);
  }

  /** The newest entry that fits. */
  public Optional<Sent> newest(Predicate<Sent> fits) throws IOException {
    return source
        .events(source.outbox(), Outbox.SENT_EVENT, destination)
        .newest(log -> fits.test(read(log)))
        .map(this::read);
  }

  private Sent read(Log log) {
    return read(source.file(), log);
  }

  /** The entry in a {@code Sent} log of a chain. */
  public static Sent read(ChainFile file, Log log) {
    Outbox.SentEventResponse sent = Outbox.getSentEventFromLog(log);
    return new Sent(
        new StreamId(file.id(), new RsmId(sent.destination.longValueExact())),
        new OutboxEntry(
            sent.index.longValueExact(),
            Bytes.fromHexString(sent.sender),
            Bytes.fromHexString(sent.recipient),
            sent.gasLimit.longValueExact(),
            sent.flags.intValueExact(),
            sent.deadline.longValue(),
            sent.fee,
            Bytes.wrap(sent.payload)),
        Hash32.of(sent.acc),
        log.getBlockNumber().longValueExact());
  }
}
