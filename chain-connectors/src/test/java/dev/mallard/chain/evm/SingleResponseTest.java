package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** With an RPC quorum of one, a single wrong response must not decide what a node signs. */
@Tag("OUT-2")
@Tag("OUT-5")
final class SingleResponseTest extends PolledConnectorFixture {
  private final AtomicBoolean isFaultPending = new AtomicBoolean(true);

  @ParameterizedTest
  @CsvSource({"1, true", "1, false", "2, true"})
  void anUnfinalizedBlockDoesNotBecomeFinal(int blocksAhead, boolean hasEntry) throws Exception {
    connect(1, ChainProfile.NONE);
    if (hasEntry) {
      bridge.send(1);
      poll();
    } else {
      mineBusy(0);
    }
    mineEmpty(1);
    BlockHead finalized = heads.finalized();
    String number = "0x" + Long.toHexString(finalized.ref().number() + blocksAhead);
    JsonNode early = anvil.rpc("eth_getBlockByNumber", number, false);
    reportOnceAsFinal(early);
    assertEquals(finalized, chain.heads().finalized());
    assertFalse(isFaultPending.get());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBatchCannotExemptItsOwnFinalizedHead(boolean hadFinalityCaughtUp) throws Exception {
    connect(1, ChainProfile.NONE);
    JsonNode parent = anvil.rpc("eth_getBlockByNumber", "latest", false);
    Map<String, JsonNode> oldStates = new ConcurrentHashMap<>();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_call")) {
        oldStates.put(params.get(0).toString(), response.get("result"));
      } else if (isFinalizedTag(params)) {
        response.set("result", parent);
      }
    });
    poll();
    BlockHead finalized = heads.finalized();
    bridge.send(1);
    if (!hadFinalityCaughtUp) {
      chain.heads();
    }
    JsonNode early = anvil.rpc("eth_getBlockByNumber", "latest", false);
    AtomicLong wrongRequest = new AtomicLong();
    proxy.inject((method, params, response) -> {
      if (isFinalizedTag(params)) {
        response.set("result", wrongRequest.compareAndSet(0, proxy.requests()) ? early : parent);
      } else if (method.equals("eth_call") && proxy.requests() == wrongRequest.get()) {
        response.set("result", oldStates.get(params.get(0).toString()));
      }
    });
    poll();
    assertEquals(finalized, heads.finalized());
    assertTrue(wrongRequest.get() > 0);
  }

  @Test
  void alternatingBackendsDoNotCauseAFailover() throws Exception {
    connect(1, ChainProfile.NONE);
    mineBusy(1);
    BlockHead busy = heads.latest();
    mineEmpty(1);
    JsonNode lagging = anvil.rpc("eth_getBlockByNumber", "finalized", false);
    AtomicLong calls = new AtomicLong();
    proxy.inject((_, params, response) -> {
      if (isFinalizedTag(params) && calls.incrementAndGet() % 2 == 0) {
        response.set("result", lagging);
      }
    });
    long before = backup.requests();
    mineEmpty(1);
    assertEquals(busy, heads.finalized());
    assertEquals(before, backup.requests());
  }

  /** With 128, the wrong state follows a first read that ended inside the block. */
  @ParameterizedTest
  @ValueSource(ints = {5, 128})
  void aStateFromInsideABlockDoesNotEndIt(int count) throws Exception {
    connect(1, ChainProfile.INSTANT);
    mineBusy(150);
    var first =
        assertInstanceOf(
            OutboxRead.Progress.class,
            chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
    if (count == first.next().count()) {
      cursor = first.next();
    }
    now = now.plusSeconds(11); // The cached state expires.
    reportStateOnce(count, firstBlock(first).accs().get(count));
    readAll();
    assertEquals(150, cursor.count());
    assertFalse(isFaultPending.get());
  }

  @Test
  void aWrongCountDoesNotBecomeTheCursorAfterCachedEntries() throws Exception {
    connect(1, ChainProfile.NONE);
    mineBusy(10);
    mineEmpty(2);
    BlockEntries real =
        firstBlock(chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
    reportStateOnce(5, real.accs().getLast());
    readAll();
    assertEquals(10, cursor.count());
    assertFalse(isFaultPending.get());
  }

  @Test
  void catchingUpDoesNotReadAReplacedBlock() throws Exception {
    connect(1, ChainProfile.NONE);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    bridge.send(1);
    poll();
    JsonNode replaced = anvil.rpc("eth_getBlockByNumber", "latest", false);
    anvil.rpc("evm_revert", snapshot);
    anvil.rpc("anvil_setCoinbase", bridge.outbox().toHex());
    bridge.send(1);
    String canonical = anvil.rpc("eth_getBlockByNumber", "latest", false).get("hash").stringValue();
    anvil.mine(40);
    poll();
    proxy.inject((_, params, response) -> {
      if (params.path(0).equals(replaced.get("number")) && isFaultPending.getAndSet(false)) {
        response.set("result", replaced);
      }
    });
    assertEquals(canonical, readAll(chain).getFirst().block().ref().hash().toHex());
    assertFalse(isFaultPending.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"wrong once", "finality lags", "every second call fails"})
  void aStreamsFirstEpochIsTheTrueOne(String fault) throws Exception {
    connect(1, ChainProfile.NONE);
    AtomicLong calls = new AtomicLong();
    proxy.inject((method, params, response) -> {
      // The test's Outbox lacks this function, so an unchanged response is an error.
      if (method.equals("eth_call")
          && (calls.incrementAndGet() % 2 == 1 || !fault.equals("every second call fails"))) {
        boolean isWrong =
            switch (fault) {
              case "wrong once" -> calls.get() == 1;
              case "finality lags" -> params.get(1).isString();
              default -> false;
            };
        response.remove("error");
        response.put("result", String.format(Locale.ROOT, "0x%064x", isWrong ? 0 : 2));
      }
    });
    assertEquals(2, chain.firstEpoch(bridge.outgoing()).number());
  }

  @Test
  void anEndpointThatTakesOneIndexAtATimeServesTheLastEntry() throws Exception {
    connect(1, ChainProfile.INSTANT);
    mineBusy(2);
    MisbehavingRpc.Rewriter limit =
        (_, params, response) -> {
          if (params.at("/0/topics/2").size() > 1) {
            response.remove("result");
            response.putObject("error").put("code", -32000).put("message", "too many logs");
          }
        };
    proxy.inject(limit);
    backup.inject(limit);
    assertEquals(2, readAll().size());
  }

  @Test
  void aReplacedBlockDoesNotBecomeFinal() throws Exception {
    connect(1, ChainProfile.NONE);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineBusy(1);
    JsonNode replaced = anvil.rpc("eth_getBlockByNumber", "latest", false);
    anvil.rpc("evm_revert", snapshot);
    mineEmpty(1);
    BlockHead canonical = heads.latest();
    mineEmpty(1);
    reportOnceAsFinal(replaced);
    mineEmpty(1);
    assertEquals(canonical, heads.finalized());
    assertFalse(isFaultPending.get());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEntryIsNotAttributedToALaterBlock(boolean isLaterBlockEmpty) throws Exception {
    connect(1, ChainProfile.INSTANT);
    cursor = new OutboxCursor(heads.latest().ref(), 0, Hash32.ZERO);
    bridge.send(1);
    if (isLaterBlockEmpty) {
      anvil.mine(1);
    } else {
      bridge.send(1);
    }
    JsonNode later = anvil.rpc("eth_getBlockByNumber", "latest", false);
    poll();
    AtomicReference<ObjectNode> moved = new AtomicReference<>();
    proxy.inject((method, _, response) -> {
      if (method.equals("eth_getLogs") && isFaultPending.get()) {
        ArrayNode logs = (ArrayNode) response.get("result");
        if (moved.get() == null) {
          moved.set((ObjectNode) logs.remove(0));
          moved.get().set("blockHash", later.get("hash"));
          moved.get().set("blockNumber", later.get("number"));
        } else {
          logs.forEach(log -> ((ObjectNode) log).put("logIndex", "0x9"));
          logs.insert(0, moved.get());
          isFaultPending.set(false);
        }
      }
    });
    assertEquals(cursor.block().number() + 1, readAll(chain).getFirst().block().ref().number());
    assertFalse(isFaultPending.get());
  }

  @Test
  void anEmptyReadDoesNotMoveTheCursorToAReplacedBlock() throws Exception {
    connect(1, ChainProfile.NONE);
    OutboxCursor atParent = new OutboxCursor(heads.latest().ref(), 0, Hash32.ZERO);
    String snapshot = anvil.rpc("evm_snapshot").stringValue();
    mineEmpty(1);
    BlockHead replaced = heads.latest();
    anvil.rpc("evm_revert", snapshot);
    bridge.send(1);
    assertInstanceOf(
        OutboxRead.Suspect.class, chain.readOutbox(bridge.outgoing(), atParent, replaced, 32));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aForgedEntryWithItsOwnAccumulatorIsNotReturned(boolean isPrefetched) throws Exception {
    connect(1, isPrefetched ? ChainProfile.NONE : ChainProfile.INSTANT);
    mineUnpolled(150);
    anvil.mine(2);
    BlockEntries real;
    try (var direct = bridge.connectorWithDefaultLimits(anvil.url())) {
      real =
          firstBlock(direct.readOutbox(bridge.outgoing(), cursor, direct.heads().finalized(), 32));
    }
    int last = real.entries().size() - 1;
    proxy.inject((method, _, response) -> {
      if (method.equals("eth_getLogs")
          && response.get("result").size() > last
          && isFaultPending.getAndSet(false)) {
        forge(
            (ObjectNode) response.get("result").get(last),
            real.entries().get(last),
            real.accs().get(last));
      }
    });
    poll();
    assertEquals(isPrefetched, !isFaultPending.get());

    List<OutboxEntry> read =
        firstBlock(chain.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32)).entries();
    assertEquals(real.entries().get(last), read.get(last));
    assertFalse(isFaultPending.get());
  }

  private void reportOnceAsFinal(JsonNode header) {
    proxy.inject((_, params, response) -> {
      if (isFinalizedTag(params) && isFaultPending.getAndSet(false)) {
        response.set("result", header);
      }
    });
  }

  private void reportStateOnce(long count, Hash32 acc) {
    proxy.inject((method, _, response) -> {
      if (method.equals("eth_call") && isFaultPending.getAndSet(false)) {
        String rest = response.get("result").stringValue().substring(2 + 2 * 64);
        response.put(
            "result",
            String.format(Locale.ROOT, "0x%064x", count) + acc.toHex().substring(2) + rest);
      }
    });
  }

  private static boolean isFinalizedTag(JsonNode params) {
    return params.path(0).stringValue("").equals("finalized");
  }

  private static BlockEntries firstBlock(OutboxRead read) {
    return assertInstanceOf(OutboxRead.Progress.class, read).blocks().getFirst();
  }

  /** Changes the gas limit in an entry's log, and makes the log's accumulator match. */
  private void forge(ObjectNode log, OutboxEntry real, Hash32 accBefore) {
    OutboxEntry forged =
        new OutboxEntry(
            real.index(),
            real.sender(),
            real.recipient(),
            real.gasLimit() + 1,
            real.flags(),
            real.deadlineSeconds(),
            real.fee(),
            real.payload());
    Hash32 acc = new KeccakAccumulator().extend(bridge.outgoing(), accBefore, forged);
    StringBuilder words = new StringBuilder(log.get("data").stringValue().substring(2));
    words.replace(64, 2 * 64, String.format(Locale.ROOT, "%064x", forged.gasLimit()));
    words.replace(6 * 64, 7 * 64, acc.toHex().substring(2));
    log.put("data", "0x" + words);
  }
}
