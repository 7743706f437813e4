package dev.mallard.evm.client;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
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
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Finds entries of one stream in the {@code Sent} logs of its Outbox; keeps none. */
public final class SentSearch {
  private static final String SENT = EventEncoder.encode(Outbox.SENT_EVENT);
  private static final KeccakAccumulator ACCUMULATOR = new KeccakAccumulator();

  private final ChainFile file;
  private final ChainClient chain;
  private final BigInteger destination;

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
      return new Inbox.Entry(
          BigInteger.valueOf(entry.index()),
          entry.sender().toHexString(),
          entry.recipient().toHexString(),
          BigInteger.valueOf(entry.gasLimit()),
          BigInteger.valueOf(entry.flags()),
          new BigInteger(Long.toUnsignedString(entry.deadlineSeconds())),
          entry.fee(),
          entry.payload().toArray());
    }

    /** As users name it. */
    public MessageId id() {
      return new MessageId(stream, entry.index());
    }
  }

  public SentSearch(ChainFile file, ChainClient chain, BigInteger destination) {
    this.file = file;
    this.chain = chain;
    this.destination = destination;
  }

  /** The entry of an ID that a user typed. */
  public static Sent of(MessageId id, DeployedChain source) throws IOException {
    return new SentSearch(
            source.file(), source.chain(), BigInteger.valueOf(id.stream().destination().value()))
        .at(id.index())
        .orElseThrow(() -> new IOException("message " + id + " has not been sent: check the ID"));
  }

  /** Those among any logs, such as a transaction's. */
  public static List<Sent> in(List<Log> logs, ChainFile file, BigInteger destination) {
    return logs.stream()
        .filter(log -> ChainContracts.isSame(log.getAddress(), file.outbox().toHex()))
        .filter(log -> SENT.equals(log.getTopics().getFirst()))
        .filter(log -> Numeric.toBigInt(log.getTopics().get(1)).equals(destination))
        .map(log -> read(file, log))
        .toList();
  }

  /** The entry with an index. */
  public Optional<Sent> at(long index) throws IOException {
    return newest(List.of(destination, BigInteger.valueOf(index)), sent -> true);
  }

  /** The newest entry that fits. */
  public Optional<Sent> newest(Predicate<Sent> fits) throws IOException {
    return newest(List.of(destination), fits);
  }

  private Optional<Sent> newest(List<BigInteger> topics, Predicate<Sent> fits) throws IOException {
    return chain
        .newestLog(
            file.outbox().toHex(),
            Outbox.SENT_EVENT,
            topics,
            file.deploymentBlock(),
            log -> fits.test(read(file, log)))
        .map(log -> read(file, log));
  }

  private static Sent read(ChainFile file, Log log) {
    Outbox.SentEventResponse sent = Outbox.getSentEventFromLog(log);
    return new Sent(
        new StreamId(file.id(), new RsmId(sent.destination.longValueExact())),
        entry(sent),
        Hash32.of(sent.acc),
        log.getBlockNumber().longValueExact());
  }

  /** The entry that an event logs. */
  public static OutboxEntry entry(Outbox.SentEventResponse sent) {
    return new OutboxEntry(
        sent.index.longValueExact(),
        Bytes.fromHexString(sent.sender),
        Bytes.fromHexString(sent.recipient),
        sent.gasLimit.longValueExact(),
        sent.flags.intValueExact(),
        sent.deadline.longValue(),
        sent.fee,
        Bytes.wrap(sent.payload));
  }
}
