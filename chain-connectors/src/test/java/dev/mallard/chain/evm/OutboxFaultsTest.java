package dev.mallard.chain.evm;

import static dev.mallard.fixture.Waiter.waitForValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.stake.Hash32;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests inconsistent responses about the Outbox, and reorgs ([OUT-2]). */
@Tag("OUT-2")
final class OutboxFaultsTest {
  private static final String SOME_HASH = "0x" + "ab".repeat(32);

  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;
  @AutoClose private ChainConnector chain;
  private OutboxCursor start;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    chain = bridge.connector(proxy.url());
    start = chain.start(bridge.outgoing());
  }

  private OutboxRead read(ChainConnector from, OutboxCursor cursor) throws Exception {
    return from.readOutbox(bridge.outgoing(), cursor, from.heads().finalized(), 16);
  }

  /**
   * Asserts that reading the Outbox returns {@link OutboxRead.Suspect} while the proxy falsifies
   * responses, and that it succeeds through a second endpoint or once the proxy is honest again.
   */
  private void requireSuspectUntilHonest(MisbehavingRpc.Rewriter rewriter) throws Exception {
    proxy.inject(rewriter);
    OutboxRead.Suspect suspect = assertInstanceOf(OutboxRead.Suspect.class, read(chain, start));
    assertFalse(suspect.reason().isEmpty());
    assertTrue(chain.health().suspectReads() > 0);
    try (ChainConnector both = bridge.connector(proxy.url(), anvil.url())) {
      assertInstanceOf(OutboxRead.Progress.class, read(both, start));
      assertEquals(1, both.health().suspectReads());
    }
    proxy.clearFaults();
    assertInstanceOf(OutboxRead.Progress.class, read(chain, start));
  }

  private static boolean isLogs(String method) {
    return method.equals("eth_getLogs");
  }

  /**
   * Simulates a chain node that briefly lags behind the head it reports, or responds from a stale
   * cache.
   */
  @Test
  @Tag("G-1")
  void entriesHiddenByAStaleCountAreReadOnceTheCountIsCorrect() throws Exception {
    bridge.send(3);
    anvil.mine(2);
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_call")) {
        response.put("result", "0x" + "00".repeat(64));
      }
    });
    OutboxRead.Progress nothing = assertInstanceOf(OutboxRead.Progress.class, read(chain, start));
    assertEquals(0, nothing.next().count());
    assertTrue(nothing.next().block().number() > start.block().number());
    proxy.clearFaults();
    anvil.mine(2);
    OutboxRead.Progress found =
        assertInstanceOf(OutboxRead.Progress.class, read(chain, nothing.next()));
    assertEquals(3, found.next().count());
  }

  @Test
  @Tag("G-1")
  void droppingAllLogsIsDetected() throws Exception {
    bridge.send(3);
    anvil.mine(2);
    requireSuspectUntilHonest((method, params, response) -> {
      if (isLogs(method)) {
        response.putArray("result");
      }
    });
  }

  @Test
  @Tag("G-1")
  void aDroppedLogIsDetectedAtAnyPosition() throws Exception {
    bridge.send(3);
    bridge.send(3);
    anvil.mine(2);
    for (int dropped = 0; dropped < 2; dropped++) {
      int at = dropped;
      requireSuspectUntilHonest((method, params, response) -> {
        if (isLogs(method) && response.get("result").size() == 3) {
          ((ArrayNode) response.get("result")).remove(at);
        }
      });
    }
    assertReadStopsAtDroppedLog(
        2,
        6,
        (method, params, reply) -> {
          if (isLogs(method) && reply.get("result").size() == 3) {
            ((ArrayNode) reply.get("result")).remove(2);
          }
        });
  }

  /**
   * Asserts that, while {@code rewriter} drops a log, a read returns only the {@code kept} entries
   * before it and marks their last block as incomplete. Then asserts that a read without the fault
   * returns the remaining entries, up to index {@code all}.
   */
  private void assertReadStopsAtDroppedLog(long kept, long all, MisbehavingRpc.Rewriter rewriter)
      throws Exception {
    proxy.inject(rewriter);
    OutboxRead.Progress part = assertInstanceOf(OutboxRead.Progress.class, read(chain, start));
    assertEquals(kept, part.next().count());
    assertTrue(part.isLastOpen());
    proxy.clearFaults();
    OutboxRead.Progress rest =
        assertInstanceOf(OutboxRead.Progress.class, read(chain, part.next()));
    assertEquals(kept + 1, rest.blocks().getFirst().entries().getFirst().index());
    assertEquals(all, rest.next().count());
  }

  @Test
  @Tag("G-1")
  @Tag("CATCH-1")
  void droppedLogsAreDetectedDuringCatchUp() throws Exception {
    anvil.mine(60);
    bridge.send(2);
    bridge.send(2);
    anvil.mine(60);
    assertReadStopsAtDroppedLog(
        1,
        4,
        (method, params, response) -> {
          if (isLogs(method) && response.get("result").size() > 1) {
            ((ArrayNode) response.get("result")).remove(1);
          }
        });
  }

  @Test
  @Tag("G-1")
  void changedEntryFailsTheAccumulatorCheck() throws Exception {
    bridge.send(1);
    anvil.mine(2);
    requireSuspectUntilHonest(
        MisbehavingRpc.Rewriter.ofFirstLog(
            log -> log.put("data", log.get("data").stringValue().replaceFirst("c350", "c351"))));
  }

  @Test
  void logsOfAnotherBlockAreRefused() throws Exception {
    bridge.send(1);
    anvil.mine(2);
    requireSuspectUntilHonest(
        MisbehavingRpc.Rewriter.ofFirstLog(log -> log.put("blockHash", SOME_HASH)));
  }

  @Test
  void contractStateThatDisagreesWithItsLogsIsRefused() throws Exception {
    bridge.send(1);
    anvil.mine(2);
    requireSuspectUntilHonest((method, params, response) -> {
      if (method.equals("eth_call")) {
        String state = response.get("result").stringValue();
        response.put("result", state.substring(0, 66) + "cd".repeat(32));
      }
    });
  }

  @Test
  void blocksThatDoNotLinkAreRefused() throws Exception {
    bridge.send(1);
    anvil.mine(6);
    requireSuspectUntilHonest((method, params, response) -> {
      if (method.equals("eth_getBlockByNumber") && params.toString().contains("\"0x6\"")) {
        ((ObjectNode) response.get("result")).put("parentHash", SOME_HASH);
      }
    });
  }

  @Test
  void inconsistentEndpointIsNotTakenForAFinalityViolation() throws Exception {
    bridge.send(1);
    anvil.mine(4);
    OutboxCursor cursor = ((OutboxRead.Progress) read(chain, start)).next();
    bridge.send(1);
    anvil.mine(4);
    String height = "\"0x" + Long.toHexString(cursor.block().number()) + "\"";
    AtomicInteger times = new AtomicInteger();
    proxy.inject((method, params, response) -> {
      boolean isFalsified = params.toString().contains(height) && times.getAndIncrement() % 2 == 0;
      if (method.equals("eth_getBlockByNumber") && isFalsified) {
        ((ObjectNode) response.get("result")).put("hash", SOME_HASH);
      }
    });
    try (ChainConnector fresh = bridge.connector(proxy.url())) {
      boolean halted = false;
      for (int i = 0; i < 4; i++) {
        try {
          halted |= read(fresh, cursor) instanceof OutboxRead.FinalityBroken;
        } catch (ChainUnavailableException e) {
          halted = false;
        }
      }
      assertFalse(halted);
      proxy.clearFaults();
      assertEquals(
          2, assertInstanceOf(OutboxRead.Progress.class, read(fresh, cursor)).next().count());
    }
  }

  @Test
  void unfinalizedLogWithAnInvalidDestinationIsRejected() throws Exception {
    bridge.send(1);
    BlockHead latest = chain.heads().latest();
    assertEquals(1, chain.unfinal(latest.ref().number(), latest).size());
    for (long destination : new long[] {0, chain.rsm().value()}) {
      proxy.inject(
          MisbehavingRpc.Rewriter.ofFirstLog(
              log -> ((ArrayNode) log.get("topics")).set(1, BridgeAbi.word(destination))));
      assertThrows(
          ChainUnavailableException.class, () -> chain.unfinal(latest.ref().number(), latest));
    }
  }

  @Test
  void malformedLogsAreRejected() throws Exception {
    bridge.send(1);
    anvil.mine(2);
    for (String data : new String[] {"0x", "0xzz", "zz", "0x" + "ff".repeat(32 * 7), "0x00"}) {
      proxy.inject(MisbehavingRpc.Rewriter.ofFirstLog(log -> log.put("data", data)));
      assertThrows(ChainUnavailableException.class, () -> read(chain, start));
    }
    proxy.inject((method, params, response) -> {
      if (isLogs(method)) {
        response.put("result", 17);
      }
    });
    assertThrows(ChainUnavailableException.class, () -> read(chain, start));
  }

  @Test
  @Tag("CATCH-1")
  void logWithoutItsIndexIsRejectedDuringCatchUp() throws Exception {
    anvil.mine(60);
    bridge.send(1);
    anvil.mine(2);
    proxy.inject(
        MisbehavingRpc.Rewriter.ofFirstLog(log -> {
          JsonNode topics = log.get("topics");
          log.putArray("topics").add(topics.get(0)).add(topics.get(1));
        }));
    assertInstanceOf(OutboxRead.Suspect.class, read(chain, start));
  }

  @Test
  @Tag("CATCH-1")
  void logRangesAreHalvedWhereTheEndpointRefusesThem() throws Exception {
    anvil.mine(100);
    bridge.send(1);
    anvil.mine(30);
    proxy.inject((method, params, response) -> {
      JsonNode filter = params.isEmpty() ? params : params.get(0);
      if (isLogs(method) && filter.has("fromBlock")) {
        long from = Long.decode(filter.get("fromBlock").stringValue());
        long to = Long.decode(filter.get("toBlock").stringValue());
        if (to - from >= 10) {
          response.remove("result");
          response.putObject("error").put("code", -32005).put("message", "range too large");
        }
      }
    });
    assertEquals(1, assertInstanceOf(OutboxRead.Progress.class, read(chain, start)).next().count());
  }

  @Test
  @Tag("CATCH-1")
  void prunedStateDoesNotPreventReading() throws Exception {
    anvil.mine(40);
    bridge.send(2);
    bridge.send(1);
    anvil.mine(40);
    String finalized = chain.heads().finalized().ref().hash().toHex();
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_call") && !params.toString().contains(finalized)) {
        response.remove("result");
        response.putObject("error").put("code", -32000).put("message", "missing trie node");
      }
    });
    assertEquals(3, assertInstanceOf(OutboxRead.Progress.class, read(chain, start)).next().count());
  }

  @Test
  @Tag("G-1")
  void reorganisationBeforeFinalityIsNotSeen() throws Exception {
    bridge.send(1);
    OutboxCursor before = ((OutboxRead.Progress) read(chain, start)).next();
    assertEquals(0, before.count());
    JsonNode replaced = anvil.rpc("eth_getBlockByNumber", "latest", false).get("hash");
    anvil.rpc("anvil_reorg", 1, new Object[0]);
    assertNotEquals(
        replaced,
        anvil
            .rpc("eth_getBlockByNumber", "0x" + Long.toHexString(anvil.blockNumber()), false)
            .get("hash"));
    bridge.send(2);
    anvil.mine(2);
    OutboxRead.Progress after = assertInstanceOf(OutboxRead.Progress.class, read(chain, before));
    assertEquals(0, chain.health().suspectReads());
    String outboxState = anvil.rpc("eth_call", stateCall(), "finalized").stringValue();
    assertEquals(Long.decode("0x" + outboxState.substring(50, 66)), after.next().count());
    assertEquals(Hash32.fromHex("0x" + outboxState.substring(66)), after.next().acc());
  }

  private Object stateCall() {
    return java.util.Map.of(
        "to",
        bridge.outbox().toHex(),
        "data",
        BridgeAbi.OUTBOX.stream(BridgeAbi.id(TestBridge.OTHER)).encodeFunctionCall());
  }

  @Test
  @Tag("G-1")
  void reorganisationAfterFinalityHaltsTheStream() throws Exception {
    bridge.send(1);
    anvil.mine(4);
    OutboxCursor cursor = ((OutboxRead.Progress) read(chain, start)).next();
    anvil.rpc("anvil_reorg", 5, new Object[0]);
    anvil.mine(3);
    OutboxRead.FinalityBroken broken =
        waitForValue(
            "finality broken",
            () -> {
              try {
                return read(chain, cursor) instanceof OutboxRead.FinalityBroken b ? b : null;
              } catch (ChainUnavailableException e) {
                return null;
              }
            });
    assertEquals(cursor.block(), broken.expected());
    assertEquals(cursor.block().number(), broken.found().number());
    assertInstanceOf(OutboxRead.FinalityBroken.class, read(chain, start), "it stays halted");
    try (ChainConnector restarted = bridge.connector(anvil.url())) {
      assertInstanceOf(
          OutboxRead.FinalityBroken.class,
          read(restarted, cursor),
          "the stored cursor reveals the reorg after a restart");
    }
  }

  @Test
  @Tag("G-1")
  void endpointOnAForkIsOutvotedByOneThatStillHasTheBlock(@TempDir Path other) throws Exception {
    bridge.send(1);
    anvil.mine(4);
    OutboxCursor cursor = ((OutboxRead.Progress) read(chain, start)).next();
    bridge.send(1);
    anvil.mine(4);
    try (Anvil fork = Anvil.start(other, 7001)) {
      TestBridge onFork = new TestBridge(fork);
      onFork.send(3);
      fork.mine(40);
      try (ChainConnector both = bridge.connector(fork.url(), anvil.url())) {
        OutboxRead read = both.readOutbox(bridge.outgoing(), cursor, chain.heads().finalized(), 16);
        assertEquals(2, assertInstanceOf(OutboxRead.Progress.class, read).next().count());
        assertTrue(both.health().suspectReads() > 0);
      }
      try (ChainConnector only = bridge.connector(fork.url())) {
        assertInstanceOf(OutboxRead.FinalityBroken.class, read(only, cursor));
      }
    }
  }
}
