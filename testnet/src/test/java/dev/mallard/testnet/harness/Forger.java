package dev.mallard.testnet.harness;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.bundle.BundleHeaderHash;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * Holds a source chain's bridge keys, so that a test can certify and deliver any entries, genuine
 * or forged.
 */
public final class Forger {
  /** The recipient of forged payouts. */
  public static final String ACCOUNT = "0x00000000000000000000000000000000000f0e0d";

  private static final int SUBMITTER = 1;
  private static final int WORD = 32;

  private final BridgedChain source;
  private final BridgedChain destination;
  private final List<BridgeKey> keys;

  private Step last = new Step(Hash32.ZERO, Hash32.ZERO);

  /** One step of the accumulator: its value before an entry, and that entry's hash. */
  public record Step(Hash32 accBefore, Hash32 hash) {}

  public Forger(BridgedChain source, BridgedChain destination, List<BridgeKey> keys) {
    this.source = source;
    this.destination = destination;
    this.keys = List.copyOf(keys);
  }

  /** Returns the entries that the source has sent and the destination has not accepted. */
  public List<Inbox.Entry> pending() throws Exception {
    return source.sent(destination).stream().skip(destination.delivered(source)).toList();
  }

  /** Builds a forged transfer that pays out the destination's native token to {@link #ACCOUNT}. */
  public Inbox.Entry payout(long index, BigInteger wei) {
    byte[] account = BridgeAddress.fromHex(ACCOUNT).toBytes();
    ByteBuffer payload = ByteBuffer.allocate(100).putLong(destination.id.longValueExact());
    payload.put(BridgeAddress.ZERO.toBytes()).put(word(wei)).put(account).put(account);
    return entry(index, destination.bridge().getContractAddress(), 600_000, payload.array());
  }

  /** Builds a forged message that has no effect. */
  public Inbox.Entry noOpMessage(long index) {
    return entry(index, ACCOUNT, 0, new byte[] {1});
  }

  /** Builds a system entry that announces the given validator set for the next epoch. */
  public Inbox.Entry validatorSet(long index, byte[] table) {
    return withFlags(entry(index, ACCOUNT, 0, table), OutboxEntry.SYSTEM);
  }

  public static Inbox.Entry withFlags(Inbox.Entry entry, int flags) {
    return new Inbox.Entry(
        entry.index,
        entry.sender,
        entry.recipient,
        entry.gasLimit,
        BigInteger.valueOf(flags),
        entry.deadline,
        entry.fee,
        entry.payload);
  }

  private Inbox.Entry entry(long index, String recipient, long gas, byte[] payload) {
    return new Inbox.Entry(
        BigInteger.valueOf(index),
        source.bridge().getContractAddress(),
        recipient,
        BigInteger.valueOf(gas),
        BigInteger.ZERO,
        BigInteger.ZERO,
        BigInteger.ZERO,
        payload);
  }

  /**
   * Returns the hash of the last entry that this forger delivered, and the accumulator before that
   * entry.
   */
  public Step lastEntry() {
    return last;
  }

  /**
   * Certifies the entries with all of this forger's bridge keys, delivers them, and returns the
   * transaction hash.
   */
  public String deliver(List<Inbox.Entry> entries, long sequence) throws Exception {
    return deliver(entries, sequence, UnaryOperator.identity());
  }

  /**
   * Signs and delivers the entries, passing the call data through {@code rewrite} first, and
   * returns the transaction hash.
   */
  public String deliver(List<Inbox.Entry> entries, long sequence, UnaryOperator<String> rewrite)
      throws Exception {
    String data = rewrite.apply(certify(entries, sequence, Optional.empty()).encodeFunctionCall());
    Wallet submitter = Wallet.open(destination.client, SUBMITTER);
    String inbox = destination.inbox().getContractAddress();
    return destination
        .client
        .transact(submitter, inbox, BigInteger.ZERO, data)
        .getTransactionHash();
  }

  /** Returns the call that delivers the entries as the next bundle, with the given header hash. */
  RemoteFunctionCall<?> certifyNext(List<Inbox.Entry> entries, Hash32 header) throws Exception {
    long sequence = destination.inbox().stream(source.id).send().component2().longValueExact();
    return certify(entries, sequence + 1, Optional.of(header));
  }

  private RemoteFunctionCall<?> certify(
      List<Inbox.Entry> entries, long sequence, Optional<Hash32> given) throws Exception {
    Inbox inbox = destination.inbox();
    var state = inbox.stream(source.id).send();
    Hash32 acc = Hash32.of(state.component4());
    for (Inbox.Entry entry : entries) {
      last = new Step(acc, hash(entry));
      acc = KeccakAccumulator.extend(acc, last.hash());
    }
    BigInteger epoch = state.component3();
    BigInteger number = BigInteger.valueOf(sequence);
    byte[] header =
        given.isPresent() ? given.get().toBytes() : header(entries.getLast(), epoch, sequence, acc);
    byte[] digest =
        inbox
            .attestationDigest(
                source.id, epoch, number, entries.getLast().index, acc.toBytes(), header)
            .send();
    List<BridgeKey> signers =
        keys.stream().sorted((a, b) -> a.address().toHex().compareTo(b.address().toHex())).toList();
    byte[] codes = new byte[(signers.size() + 3) / 4];
    ByteBuffer signatures = ByteBuffer.allocate(2 * WORD * signers.size());
    for (int i = 0; i < signers.size(); i++) {
      byte[] compact = signers.get(i).sign(Hash32.of(digest)).compact().toArray();
      codes[i / 4] |= (byte) ((compact[WORD] < 0 ? 0b11 : 0b10) << (6 - 2 * (i % 4)));
      compact[WORD] &= 0x7f;
      signatures.put(compact);
    }
    Inbox.Certificate certificate =
        new Inbox.Certificate(epoch, number, header, codes, signatures.array());
    return inbox.deliver(source.id, entries, certificate);
  }

  /**
   * Returns the header hash to put in a certificate. If the source's Outbox really reached {@code
   * acc}, it is the hash of the header of a bundle that holds only {@code entry}. For a forgery, it
   * is an arbitrary hash.
   */
  private byte[] header(Inbox.Entry entry, BigInteger epoch, long sequence, Hash32 acc)
      throws Exception {
    for (Log log : source.client.logs(source.outbox().getContractAddress(), Outbox.SENT_EVENT, 0)) {
      if (sequence > 0 && Arrays.equals(Outbox.getSentEventFromLog(log).acc, acc.toBytes())) {
        long index = entry.index.longValueExact();
        StreamId stream =
            new StreamId(
                new RsmId(source.id.longValueExact()), new RsmId(destination.id.longValueExact()));
        return BundleHeaderHash.of(
                new BundleHeader(
                    stream,
                    sequence,
                    new Epoch(epoch.longValueExact()),
                    log.getBlockNumber().longValueExact(),
                    Hash32.fromHex(log.getBlockHash()),
                    index,
                    index,
                    last.accBefore(),
                    acc))
            .toBytes();
      }
    }
    return Hash.sha3(acc.toBytes());
  }

  /**
   * Re-encodes a delivery's call data so that the ABI offsets of its entries are negative (modulo
   * 2^256). The Inbox accepts this encoding, but standard ABI decoders reject it.
   */
  public static String withWrappedOffset(String data) {
    byte[] bytes = Numeric.hexStringToByteArray(data);
    int array = 4 + number(bytes, 4 + WORD);
    int count = number(bytes, array);
    int moved = bytes.length;
    ByteBuffer out = ByteBuffer.wrap(Arrays.copyOf(bytes, moved + WORD * (count + 1)));
    out.put(4 + WORD, word(BigInteger.valueOf(moved - 4)));
    out.position(moved).put(word(BigInteger.valueOf(count)));
    for (int i = 1; i <= count; i++) {
      int offset = array + number(bytes, array + i * WORD) - moved;
      out.put(word(BigInteger.valueOf(offset).mod(BigInteger.TWO.pow(256))));
    }
    return Numeric.toHexString(out.array());
  }

  private static int number(byte[] bytes, int at) {
    return new BigInteger(1, bytes, at, WORD).intValueExact();
  }

  Hash32 hash(Inbox.Entry entry) {
    ByteBuffer words = ByteBuffer.allocate(10 * WORD);
    List.of(
            source.id,
            destination.id,
            entry.index,
            Numeric.toBigInt(entry.sender),
            Numeric.toBigInt(entry.recipient),
            entry.gasLimit,
            entry.flags,
            entry.deadline,
            entry.fee)
        .forEach(value -> words.put(word(value)));
    words.put(Hash.sha3(entry.payload));
    return KeccakAccumulator.keccak(words.array());
  }

  private static byte[] word(BigInteger value) {
    return Numeric.toBytesPadded(value, WORD);
  }
}
