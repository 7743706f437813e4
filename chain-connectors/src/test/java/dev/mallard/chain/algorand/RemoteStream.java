package dev.mallard.chain.algorand;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.StoredEntries;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The stream from a simulated chain with four validators, in which each entry is a bundle. It also
 * stands for the node's store. It needs no algod, so that a replay signs what its recording did.
 */
final class RemoteStream implements StoredEntries {
  static final StreamId INCOMING = new StreamId(new RsmId(31_337), TestBridge.CHAIN);
  static final StreamId OUTGOING = INCOMING.reverse();
  static final RsmId CHAIN = INCOMING.source();
  static final long GAS = 200_000;

  private static final List<TestKey> KEYS = TestKey.sorted("remote", 4);
  private static final Hash32 HEADER = TypedData.hash("any header");

  /** Whether the node has received the bundles. */
  volatile boolean isStored = true;

  private final BridgeAddress inbox;
  private final List<OutboxEntry> entries = new CopyOnWriteArrayList<>();

  RemoteStream(long inbox) {
    this.inbox = ShortAddresses.ofApplication(inbox);
  }

  static StakeTable table() {
    return table(Epoch.FIRST);
  }

  static StakeTable table(Epoch epoch) {
    List<Validator> rows =
        IntStream.range(0, KEYS.size())
            .mapToObj(i -> new Validator(i, KEYS.get(i).address(), Stake.of(10)))
            .toList();
    return new StakeTable(CHAIN, epoch, rows, FaultModel.bft(Stake.of(40)));
  }

  /** Appends a message with a fee, and returns its index. */
  long message(BridgeAddress recipient, long gasLimit, int flags, Bytes payload) {
    return append(recipient, gasLimit, flags, BigInteger.TEN, payload);
  }

  long message(BridgeAddress recipient, Bytes payload) {
    return message(recipient, GAS, 0, payload);
  }

  long receipt(Bytes payload) {
    return append(TestRemote.SUBMITTER, 0, OutboxEntry.SYSTEM, BigInteger.ZERO, payload);
  }

  long system(Bytes payload) {
    return append(BridgeAddress.ZERO, 0, OutboxEntry.SYSTEM, BigInteger.ZERO, payload);
  }

  /** Returns a delivery that three validators have signed. */
  Delivery delivery(long first, long last) {
    return delivery(first, last, Epoch.FIRST);
  }

  Delivery delivery(long first, long last, Epoch epoch) {
    List<Hash32> accs =
        new KeccakAccumulator()
            .chain(INCOMING, Hash32.ZERO, List.copyOf(entries).subList(0, (int) last));
    byte[] text =
        new AttestationText(TestBridge.CHAIN, inbox, Optional.of(TestRemote.OUTBOX))
            .of(INCOMING, epoch, last, last, accs.getLast(), HEADER);
    return new Delivery(
        INCOMING,
        first - 1,
        accs.get((int) first - 1),
        List.copyOf(entries).subList((int) first - 1, (int) last),
        epoch,
        last,
        HEADER,
        Bytes.of(0b111),
        Bytes.concatenate(KEYS.stream().limit(3).map(key -> key.sign(text)).toList()));
  }

  /** Has a third party accept entries without executing any. */
  void acceptOnly(TestBridge bridge, long first, long last) throws IOException {
    bridge.run(
        bridge.inbox().accept(bridge.user(), delivery(first, last), table(), TestRemote.OUTBOX));
  }

  @Override
  public List<OutboxEntry> read(StreamId incoming, long sequence) {
    return isStored && sequence <= entries.size()
        ? List.of(entries.get((int) sequence - 1))
        : List.of();
  }

  private long append(
      BridgeAddress recipient, long gasLimit, int flags, BigInteger fee, Bytes payload) {
    entries.add(
        new OutboxEntry(
            entries.size() + 1L,
            Bytes.wrap(TestRemote.DAPP.toBytes()),
            Bytes.wrap(recipient.toBytes()),
            gasLimit,
            flags,
            0,
            fee,
            payload));
    return entries.size();
  }
}
