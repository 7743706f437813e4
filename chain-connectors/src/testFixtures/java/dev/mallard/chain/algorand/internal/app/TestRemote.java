package dev.mallard.chain.algorand.internal.app;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A connected chain whose keys the test holds. It writes entries in the EVM's formats, and delivers
 * them.
 */
public final class TestRemote {
  public static final BridgeAddress OUTBOX = BridgeAddress.fromHex("0x" + "0b".repeat(20));
  public static final BridgeAddress INBOX = BridgeAddress.fromHex("0x" + "1b".repeat(20));
  public static final BridgeAddress DAPP = BridgeAddress.fromHex("0x" + "cd".repeat(20));

  /** The bridge key that earns the fees of incoming entries. */
  public static final BridgeAddress SUBMITTER = BridgeAddress.fromHex("0x" + "5b".repeat(20));

  private static final Hash32 HEADER = TypedData.hash("any header");

  private final TestBridge bridge;
  private final StreamId incoming;
  private final BridgeAddress outbox;
  private final List<OutboxEntry> entries = new ArrayList<>();
  private final List<Hash32> accs = new ArrayList<>(List.of(Hash32.ZERO));
  private final Map<Long, List<TestKey>> keys = new HashMap<>();

  TestRemote(TestBridge bridge, RsmId chain, BridgeAddress outbox, int validators) {
    this.outbox = outbox;
    this.bridge = bridge;
    this.incoming = new StreamId(chain, TestBridge.CHAIN);
    keys.put(1L, newKeys(1, validators));
  }

  public RsmId chain() {
    return incoming.source();
  }

  public StreamId incoming() {
    return incoming;
  }

  public List<TestKey> keys(long epoch) {
    return Objects.requireNonNull(keys.get(epoch));
  }

  /** Returns an epoch's set, in which each validator has a stake of 10^18. */
  public StakeTable table(long epoch) {
    List<Validator> rows = new ArrayList<>();
    Stake stake = new Stake(BigInteger.TEN.pow(18));
    keys(epoch).forEach(key -> rows.add(new Validator(rows.size(), key.address(), stake)));
    Stake total = new Stake(stake.units().multiply(BigInteger.valueOf(rows.size())));
    return new StakeTable(chain(), new Epoch(epoch), rows, FaultModel.bft(total));
  }

  /**
   * Chooses new keys for an epoch, and returns their set, which is trusted for 30 days from now.
   */
  public Bytes newTable(long epoch, int validators) throws IOException {
    keys.put(epoch, newKeys(epoch, validators));
    return TableUpdate.write(table(epoch), bridge.now() + 30 * TestBridge.DAY);
  }

  Bytes firstTable() throws IOException {
    return TableUpdate.write(table(1), bridge.now() + 30 * TestBridge.DAY);
  }

  /** Appends a message from {@link #DAPP}, with a fee of 1,000 wei. */
  public OutboxEntry message(BridgeAddress recipient, int flags, Bytes payload) {
    return append(
        new OutboxEntry(
            0,
            bytes(DAPP),
            bytes(recipient),
            200_000,
            flags,
            0,
            BigInteger.valueOf(1_000),
            payload));
  }

  /** Appends a system entry. Only a receipt has a recipient, which is its submitter. */
  public OutboxEntry system(BridgeAddress recipient, Bytes payload) {
    return append(
        new OutboxEntry(
            0, bytes(INBOX), bytes(recipient), 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload));
  }

  public OutboxEntry system(Bytes payload) {
    return system(BridgeAddress.ZERO, payload);
  }

  /** Appends an entry, and returns it with its index. */
  public OutboxEntry append(OutboxEntry entry) {
    entries.add(entry.at(entries.size() + 1L, 0));
    accs.add(new KeccakAccumulator().extend(incoming, accs.getLast(), entries.getLast()));
    return entries.getLast();
  }

  public List<OutboxEntry> entries() {
    return List.copyOf(entries);
  }

  public OutboxEntry entry(long index) {
    return entries.get((int) index - 1);
  }

  public Hash32 hash(long index) {
    return new KeccakAccumulator().entryHash(incoming, entry(index));
  }

  /** Returns the least number of an epoch's validators that form a certificate. */
  public int quorum(long epoch) {
    return keys(epoch).size() * 2 / 3 + 1;
  }

  /**
   * Returns a delivery that the last {@code signers} validators have signed. Each entry is a
   * bundle.
   */
  public Delivery delivery(long first, long last, long epoch, int signers) {
    byte[] text =
        new AttestationText(
                TestBridge.CHAIN,
                ShortAddresses.ofApplication(bridge.inbox().id()),
                Optional.of(outbox))
            .of(incoming, new Epoch(epoch), last, last, accs.get((int) last), HEADER);
    BitSet rows = new BitSet();
    rows.set(keys(epoch).size() - signers, keys(epoch).size());
    return new Delivery(
        incoming,
        first - 1,
        accs.get((int) first - 1),
        entries.subList((int) first - 1, (int) last),
        new Epoch(epoch),
        last,
        HEADER,
        Bytes.wrap(rows.toByteArray()),
        Bytes.concatenate(rows.stream().mapToObj(row -> keys(epoch).get(row).sign(text)).toList()));
  }

  public List<Transaction> accept(Delivery delivery) {
    return bridge.inbox().accept(bridge.user(), delivery, table(delivery.epoch().number()), outbox);
  }

  /** Returns the calls that accept the entries up to {@code last}, with the least certificate. */
  public List<Transaction> accept(long last) throws IOException {
    SourceBox source = source();
    return accept(delivery(source.count() + 1, last, source.epoch(), quorum(source.epoch())));
  }

  /** Has all appended entries accepted. Only the last may be a validator set update. */
  public void acceptAll() throws IOException {
    for (long count = source().count(); count < entries.size(); count = source().count()) {
      bridge.run(accept(Math.min(entries.size(), count + InboxClient.DELIVERY_ENTRIES_MAX)));
    }
  }

  /** Has all appended entries accepted, executes one, and returns its outcome. */
  public AppEvent.Settled deliver(OutboxEntry entry) throws IOException {
    acceptAll();
    bridge.run(execute(entry));
    return settled().getLast();
  }

  public Transaction execute(OutboxEntry entry) throws IOException {
    return bridge
        .inbox()
        .execute(bridge.user(), chain(), SUBMITTER, entry, pageHashes(entry.index()));
  }

  public Transaction giveUp(OutboxEntry entry) throws IOException {
    return bridge
        .inbox()
        .giveUp(bridge.user(), chain(), SUBMITTER, entry, pageHashes(entry.index()));
  }

  /** Executes entries in groups of the given size. */
  public void executeAll(List<OutboxEntry> pending, int groupSize) throws IOException {
    for (List<OutboxEntry> batch : TestBridge.batches(pending, groupSize)) {
      bridge.run(executions(batch));
    }
  }

  public List<Transaction> executions(List<OutboxEntry> pending) throws IOException {
    List<Transaction> calls = new ArrayList<>();
    for (OutboxEntry entry : pending) {
      calls.add(execute(entry));
    }
    return calls;
  }

  /** Delivers as many cancellations as the reserve has deposits. None can be claimed. */
  public void emptyReserve() throws IOException {
    int first = entries.size();
    for (long left = stream().reserve() / Deposits.KEPT_ENTRY; left > 0; left--) {
      system(SystemPayloads.cancellation(Hash32.ZERO));
    }
    acceptAll();
    executeAll(entries.subList(first, entries.size()), 8);
  }

  /** Makes blocks until the next one is the last of an entry's window, plus the given rounds. */
  public void passWindow(OutboxEntry entry, long moreRounds) throws IOException {
    long due = page(entry.index()).orElseThrow().due(entry.index());
    bridge.passRounds(due + moreRounds - source().clock(bridge.round() + 1));
  }

  public Optional<Page> page(long index) throws IOException {
    return bridge.reader().page(chain(), Page.numberOf(index)).map(BridgeReader.At::value);
  }

  public SourceBox source() throws IOException {
    return bridge.reader().source(chain()).orElseThrow().value();
  }

  public StreamBox stream() throws IOException {
    return bridge.reader().stream(chain()).orElseThrow().value();
  }

  /** Sends a message from the user to {@link #DAPP}, and returns its entry. */
  public OutboxEntry send(int flags, Bytes payload) throws IOException {
    List<ExecutedTransaction> results = bridge.run(sending(flags, payload));
    return sent().get((int) OutboxClient.SEND.decodeResult(results.getLast().logs()).uint64(0) - 1);
  }

  public List<Transaction> sending(int flags, Bytes payload) {
    return bridge
        .outbox()
        .send(
            bridge.user(),
            TestBridge.ALGO,
            new OutboxClient.Message(chain(), DAPP, 50_000, flags, 0, payload));
  }

  /** Returns the entries that Algorand has sent to this chain. */
  public List<OutboxEntry> sent() {
    return bridge.events(AppEvent.Sent.class).stream()
        .filter(sent -> sent.destination().equals(chain()))
        .map(AppEvent.Sent::entry)
        .toList();
  }

  public long timesSent(Bytes payload) {
    return sent().stream().filter(entry -> entry.payload().equals(payload)).count();
  }

  /** Returns the accumulator after some of the sent entries, as an EVM chain computes it. */
  public Hash32 sentAcc(long count) {
    Hash32 acc = Hash32.ZERO;
    for (OutboxEntry entry : sent().subList(0, (int) count)) {
      acc = new KeccakAccumulator().extend(incoming.reverse(), acc, entry);
    }
    return acc;
  }

  public List<AppEvent.Settled> settled() {
    return bridge.events(AppEvent.Settled.class).stream()
        .filter(settled -> settled.source().equals(chain()))
        .toList();
  }

  /** Returns the keys that this chain's receipts have named. */
  List<BridgeAddress> earners() {
    return entries.stream()
        .filter(entry -> entry.has(OutboxEntry.SYSTEM))
        .map(entry -> BridgeAddress.of(entry.recipient().toArray()))
        .distinct()
        .toList();
  }

  /** Each deployment gets other keys, because their accounts outlive a test on a shared algod. */
  private List<TestKey> newKeys(long epoch, int validators) {
    return TestKey.sorted(bridge.outbox().id() + " " + chain() + " " + epoch + " ", validators);
  }

  private Bytes pageHashes(long index) throws IOException {
    return source().needsPageHashes(index)
        ? page(index).map(page -> page.hashes(this::hash)).orElse(Bytes.EMPTY)
        : Bytes.EMPTY;
  }

  static Bytes bytes(BridgeAddress address) {
    return Bytes.wrap(address.toBytes());
  }
}
