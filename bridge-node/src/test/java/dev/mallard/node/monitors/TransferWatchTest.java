package dev.mallard.node.monitors;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PayoutDelays;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.token.TestPeer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageParty;
import dev.mallard.node.store.index.MessageParty.Role;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.operations.family.model.transfer.TransferRecord;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a real index tracks the transfers of a local Algorand network, whose records are faked.
 */
final class TransferWatchTest {
  private static final BridgeAddress APPLICATION = ShortAddresses.ofApplication(1_004);
  private static final BridgeAddress CONTRACT = address(50);
  private static final Address ALICE = new Address(Bytes32.repeat((byte) 1));
  private static final BridgeAddress SHORT = ShortAddresses.ofAccount(ALICE);

  @TempDir Path folder;
  private final Records records = new Records();
  private BridgeStore store;
  private MessageIndex index;
  private TransferWatch watch;

  /** The methods of a TokenBridge that the watch calls. */
  public static final class Records {
    boolean isAway;
    long unreadable;
    int lookups;
    Bytes sender = ALICE.bytes();
    Optional<TransferDelay> delay = Optional.empty();

    public BridgeAddress address() throws IOException {
      if (isAway) {
        throw new IOException("away");
      }
      return APPLICATION;
    }

    public Optional<TransferRecord> recordOf(
        MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn) throws IOException {
      if (id.index() == unreadable) {
        throw new IOException("unreadable");
      }
      lookups++;
      return Optional.of(
          new TransferRecord(
              new TransferAccounts(sender, Bytes.EMPTY, ALICE.bytes()), Optional.empty()));
    }

    public Optional<TransferDelay> arrival(MessageId id, Instant since) {
      return delay;
    }
  }

  @BeforeEach
  void open() throws IOException {
    store =
        BridgeStore.open(
            folder,
            StoreFixtures.identity(),
            StoreLimits.defaults(),
            UnaryOperator.identity(),
            Map.of(IN.source(), CONTRACT),
            Map.of());
    index = store.messages();
    watch =
        TransferWatch.attach(
                List.of(
                    new WatchedChain(
                        OUT.source(),
                        List.of(() -> FakePorts.of(Deployment.class, () -> {}, records)))),
                index,
                OUT.source(),
                List.of(OUT, IN))
            .getFirst();
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aTransferThatIsIndexedWhileAlgodIsAwayShowsLater() throws IOException {
    records.isAway = true;
    assertThrows(IOException.class, watch::poll);
    send(1, APPLICATION);
    send(2, ShortAddresses.ofApplication(9));
    assertEquals(List.of(), transfers(9));

    records.isAway = false;
    assertDoesNotThrow(watch::poll);

    assertEquals(List.of(OUT + "-1"), transfers(9));
    assertEquals(Optional.empty(), find(OUT, 2).transfer());
  }

  @Test
  void anAccountFindsItsTransfersInBothDirectionsInOrder() throws IOException {
    assertDoesNotThrow(watch::poll);
    send(1, APPLICATION);
    receive(1);
    send(2, APPLICATION);
    send(3, SHORT);
    send(4, APPLICATION);

    for (int limit = 1; limit <= 5; limit++) {
      assertEquals(List.of(OUT + "-4", OUT + "-2", IN + "-1", OUT + "-1"), transfers(limit));
    }
    assertEquals(List.of(OUT + "-4", OUT + "-3", OUT + "-2", OUT + "-1"), search(Role.SENDER));
    assertEquals(List.of(IN + "-1"), search(Role.RECIPIENT));
    assertEquals(5, search(Role.ANY).size());
  }

  @Test
  void accountsOutlastARestart() throws IOException {
    assertDoesNotThrow(watch::poll);
    send(1, APPLICATION);
    receive(1);
    assertDoesNotThrow(watch::poll);
    restart();

    assertEquals(
        new TransferAccounts(ALICE.bytes(), Bytes.EMPTY, ALICE.bytes()), find(OUT, 1).accounts());
    assertEquals(ALICE.bytes(), find(IN, 1).accounts().recipient());
    assertDoesNotThrow(watch::poll);
    assertEquals(1, records.lookups);
  }

  @Test
  void provenTransfersShowAfterARestartWithoutAlgod() throws IOException {
    TransferDelay delay = PayoutDelays.of(2, true, 99);
    send(1, ShortAddresses.ofApplication(9));
    send(2, APPLICATION);
    index.onDelay(OUT, 2, delay, false);
    assertDoesNotThrow(watch::poll);
    send(3, APPLICATION);
    assertDoesNotThrow(watch::poll);
    close();
    open();

    assertEquals(Optional.of(delay), find(OUT, 2).status().delay());
    assertEquals(List.of(OUT + "-3", OUT + "-2"), transfers(9));
  }

  @Test
  void aFailedLookupIsRepeatedAfterTheOthers() {
    assertDoesNotThrow(watch::poll);
    send(1, APPLICATION);
    send(2, APPLICATION);
    records.unreadable = 1;
    assertThrows(IOException.class, watch::poll);
    assertThrows(IOException.class, watch::poll);
    assertEquals(1, records.lookups);

    records.unreadable = 0;
    assertDoesNotThrow(watch::poll);
    assertEquals(2, records.lookups);
  }

  @Test
  void aShortSenderIsNotTakenForATicket() throws IOException {
    Bytes name = bytes(SHORT).slice(0, 12);
    index.onEntries(
        IN,
        1,
        1,
        List.of(new OutboxEntry(1, name, name, 0, 0, 0, BigInteger.ZERO, name)),
        List.of());
    send(1, SHORT);

    assertEquals(List.of(OUT + "-1"), search(Role.SENDER));
  }

  @Test
  void anUnknownSenderIsNotLookedUpAtEachRead() throws IOException {
    records.sender = Bytes.EMPTY;
    assertDoesNotThrow(watch::poll);
    send(1, APPLICATION);
    for (int i = 0; i < 3; i++) {
      assertEquals(Bytes.EMPTY, find(OUT, 1).accounts().sender());
      assertDoesNotThrow(watch::poll);
    }
    assertEquals(1, records.lookups);
  }

  @Test
  void aDelayWhoseEndWasMissedEndsOnlyIfTheChainShowsHow() throws IOException {
    TransferDelay open = PayoutDelays.of(1, false, 99);
    receive(1);
    index.onFinal(IN, 1, List.of(Outcome.EXECUTED), MessageStage.EXECUTED, hash(1), 1_000);
    index.onDelay(IN, 1, open, false);
    index.onDelay(IN, 1, open, true);
    restart();
    restart();
    assertEquals(Optional.of(open), find(IN, 1).status().delay());

    records.delay = Optional.of(PayoutDelays.of(1, false, 0).ended(TransferDelay.State.RELEASED));
    restart();

    Optional<TransferDelay> released = Optional.of(open.ended(TransferDelay.State.RELEASED));
    waitFor("peers are told", () -> index.facts(IN, 1).getFirst().delay().equals(released));
    assertEquals(released, find(IN, 1).status().delay());
  }

  private void restart() throws IOException {
    close();
    open();
    assertDoesNotThrow(watch::poll);
  }

  private void send(long number, BridgeAddress sender) {
    add(
        OUT,
        number,
        sender,
        CONTRACT,
        Bytes.concatenate(
            Bytes.repeat((byte) 1, 60),
            bytes(Tickets.ofTransfer(ALICE, number)),
            bytes(address(51))));
  }

  private void receive(long number) {
    add(
        IN,
        number,
        CONTRACT,
        APPLICATION,
        TestPeer.payload(Origin.ofAsset(OUT.source(), 0), BigInteger.TEN, ALICE));
  }

  private void add(
      StreamId stream, long number, BridgeAddress from, BridgeAddress to, Bytes payload) {
    index.onEntries(
        stream,
        number,
        1,
        List.of(
            new OutboxEntry(
                number,
                bytes(from),
                bytes(to),
                50_000,
                OutboxEntry.RECEIPT,
                0,
                BigInteger.ONE,
                payload)),
        List.of());
    waitFor("the message is indexed", () -> index.find(stream, number).isPresent());
  }

  private MessageRecord find(StreamId stream, long number) throws IOException {
    return index.find(stream, number).orElseThrow();
  }

  private List<String> transfers(int limit) throws IOException {
    List<String> ids = new ArrayList<>();
    Optional<String> before = Optional.empty();
    do {
      MessageIndex.Page page =
          index.search(
              new MessageQuery(
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(SHORT),
                  Optional.empty(),
                  before,
                  limit));
      page.messages().forEach(message -> ids.add(message.id()));
      before = page.next();
    } while (before.isPresent());
    return ids;
  }

  private List<String> search(Role role) throws IOException {
    return index
        .search(MessageQuery.of(new MessageParty(bytes(SHORT), role), Optional.empty(), 9))
        .messages()
        .stream()
        .map(MessageRecord::id)
        .toList();
  }

  private static Bytes bytes(BridgeAddress address) {
    return Bytes.wrap(address.toBytes());
  }
}
