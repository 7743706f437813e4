package dev.mallard.node.store.index;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.TransferDelay.State;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageRecord.Route;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the index keeps the transfers and delays of token routes beside the TokenBridge's. */
final class RouteIndexTest {
  private static final BridgeAddress BRIDGE = address(50);
  private static final BridgeAddress ROUTE = address(51);
  private static final BridgeAddress OTHER = address(52);
  private static final BridgeAddress UNLISTED = address(53);
  private static final long FIRST = TransferDelay.routeId(ROUTE, 1);

  @TempDir private Path folder;
  private BridgeStore store;
  private MessageIndex index;

  @BeforeEach
  void open() throws Exception {
    store =
        BridgeStore.open(
            folder,
            StoreFixtures.identity(),
            StoreLimits.defaults().withHistory(100),
            UnaryOperator.identity(),
            Map.of(IN.source(), BRIDGE),
            Map.of());
    index = store.messages();
    list(ROUTE, OTHER);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void list(BridgeAddress... routes) {
    index.setRoutes(IN.source(), List.of(routes));
    index.setRoutes(IN.destination(), List.of(routes));
  }

  /** Returns a message between contracts with the same address, whose payload repeats its index. */
  private static OutboxEntry entry(long number, BridgeAddress contract, int payloadBytes) {
    return entry(number, contract, Bytes.repeat((byte) number, payloadBytes));
  }

  private static OutboxEntry entry(long number, BridgeAddress contract, Bytes payload) {
    Bytes address = Bytes.wrap(contract.toBytes());
    return new OutboxEntry(
        number, address, address, 0, OutboxEntry.RECEIPT, 0, BigInteger.ONE, payload);
  }

  private void write(Consumer<IndexWriter> facts) {
    assertTrue(index.write(facts));
  }

  private void execute(OutboxEntry... entries) {
    write(facts -> {
      facts.onEntries(IN, entries[0].index(), 1, List.of(entries), List.of());
      for (OutboxEntry entry : entries) {
        facts
            .inBlock(5)
            .onFinal(
                IN,
                entry.index(),
                List.of(Outcome.EXECUTED),
                MessageStage.EXECUTED,
                hash(1),
                1_000);
      }
    });
  }

  private MessageRecord find(long number) throws StoreException {
    return index.find(IN, number).orElseThrow();
  }

  private TransferDelay delay(long number) throws StoreException {
    return find(number).status().delay().orElseThrow();
  }

  @Test
  void onlyAListedRoutesFullPayloadIsATransfer() throws StoreException {
    execute(
        entry(1, ROUTE, 100), entry(2, ROUTE, 80), entry(3, ROUTE, 120), entry(4, UNLISTED, 100));

    assertEquals(Route.LISTED, find(1).route());
    assertEquals(Bytes.repeat((byte) 1, 100), find(1).transfer().orElseThrow().head());
    for (long number = 2; number <= 4; number++) {
      assertEquals(Route.NONE, find(number).route());
      assertEquals(Optional.empty(), find(number).transfer());
    }
  }

  @Test
  void anUnlistedContractsTransferIsKeptApartFromOtherMessages() throws StoreException {
    Bytes terms = Bytes.concatenate(Bytes32.leftPad(Bytes.of(8)), Bytes.repeat((byte) 7, 40));
    Bytes token = Bytes.wrap(OTHER.toBytes());
    Bytes payload = Bytes.concatenate(Bytes.ofUnsignedLong(IN.source().value()), token, terms);
    execute(
        entry(1, UNLISTED, payload),
        entry(2, UNLISTED, Bytes.concatenate(Bytes.ofUnsignedLong(99), token, terms)),
        entry(3, BRIDGE, payload));

    assertEquals(Route.UNLISTED, find(1).route());
    assertEquals(Optional.empty(), find(1).transfer());
    assertEquals(Route.NONE, find(2).route());
    assertEquals(Route.NONE, find(3).route());

    list(UNLISTED);
    assertEquals(payload, find(1).transfer().orElseThrow().head());
  }

  @Test
  void payoutsWithTheSameNumberStayApart() throws StoreException {
    execute(entry(1, BRIDGE, 100), entry(2, ROUTE, 100), entry(3, OTHER, 100));
    long other = TransferDelay.routeId(OTHER, 1);
    write(facts -> {
      facts.onDelay(IN, 1, new TransferDelay(1, State.PAUSE, 0), true);
      facts.onDelay(IN, 2, new TransferDelay(FIRST, State.PAUSE, 0), true);
      facts.onDelay(IN, 3, new TransferDelay(other, State.PAUSE, 0), true);
      facts.onDelayEnded(IN, FIRST, State.RELEASED, true);
      facts.onDelayEnded(IN, other, State.CANCELLED, true);
    });

    assertEquals(
        List.of(State.PAUSE, State.RELEASED, State.CANCELLED),
        List.of(delay(1).state(), delay(2).state(), delay(3).state()));
  }

  @Test
  void aListedContractCannotPayTheTokenBridgesDelayedTransfer() throws StoreException {
    execute(entry(1, BRIDGE, 100));
    TransferDelay held = new TransferDelay(1, State.PAUSE, 0);
    write(facts -> {
      facts.onDelay(IN, 1, TransferDelay.paidAtOnce(ROUTE), true);
      facts.onDelay(IN, 1, held, true);
      facts.onDelay(IN, 1, TransferDelay.paidAtOnce(ROUTE), true);
    });

    assertEquals(held, delay(1));
  }

  @Test
  void aConfirmationNeverReopensAPayoutInAnyOrderOfReports() throws StoreException {
    List<List<Integer>> orders =
        List.of(
            List.of(0, 1, 2),
            List.of(0, 2, 1),
            List.of(1, 0, 2),
            List.of(1, 2, 0),
            List.of(2, 0, 1),
            List.of(2, 1, 0));
    long number = 0;
    for (List<Integer> order : orders) {
      long message = ++number;
      long id = TransferDelay.routeId(ROUTE, message);
      execute(entry(message, ROUTE, 100));
      List<Consumer<IndexWriter>> reports =
          List.of(
              facts -> facts.inBlock(5).onDelay(IN, message, TransferDelay.forVerifier(id), true),
              facts -> facts.inBlock(6).onDelayEnded(IN, id, State.PAUSE, true),
              facts -> facts.inBlock(6).onDelayEnded(IN, id, State.CANCELLED, true));
      write(reports.get(order.get(0)).andThen(reports.get(order.get(1))));
      if (order.getLast() == 2) {
        assertTrue(delay(message).isConfirmed(), order::toString);
      }
      write(reports.get(order.getLast()));

      assertEquals(new TransferDelay(id, State.CANCELLED, 0), delay(message), order::toString);
    }
  }

  @Test
  void anUnlistedRoutesOpenDelayIsNeitherShownNorReportedNorWatched() throws StoreException {
    execute(entry(1, ROUTE, 100));
    write(facts -> facts.onDelay(IN, 1, TransferDelay.forVerifier(FIRST), true));
    assertEquals(Map.of(1L, TransferDelay.forVerifier(FIRST)), index.delayed(IN, true));

    list(OTHER);

    assertEquals(Route.UNLISTED, find(1).route());
    assertEquals(Optional.empty(), find(1).transfer());
    assertEquals(Optional.empty(), find(1).status().delay());
    assertEquals(Optional.empty(), index.facts(IN, 1).getFirst().delay());
    assertEquals(Map.of(), index.delayed(IN, true));
  }

  @Test
  void aLateListingMarksAMessageEvenBeforeItsTransferIsParsed() throws StoreException {
    execute(entry(1, UNLISTED, 100), entry(2, UNLISTED, 80));
    list(UNLISTED);
    assertEquals(Route.LISTED, find(1).route());
    assertEquals(List.of(1L), index.unparsedBundles(IN));

    write(facts -> facts.onTransfers(IN, List.of(entry(1, UNLISTED, 100), entry(2, UNLISTED, 80))));

    assertTrue(find(1).transfer().isPresent());
    assertEquals(List.of(), index.unparsedBundles(IN));
  }

  @Test
  void transfersSurviveARestartAndThePruningOfAPartOfTheirBundle() throws Exception {
    for (long first = 1; first <= 120; first += 3) {
      execute(
          entry(first, ROUTE, 100), entry(first + 1, BRIDGE, 100), entry(first + 2, OTHER, 100));
    }
    close();
    open();

    assertEquals(Optional.empty(), index.find(IN, 20));
    for (long number = 21; number <= 120; number++) {
      assertEquals(Bytes.repeat((byte) number, 100), find(number).transfer().orElseThrow().head());
    }
  }
}
