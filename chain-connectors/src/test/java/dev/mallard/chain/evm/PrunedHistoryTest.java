package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests reading the Outbox through an endpoint that has pruned all history before some block. */
@Tag("CATCH-2")
@Tag("system")
final class PrunedHistoryTest {
  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc proxy;
  @AutoClose private ChainConnector chain;
  @AutoClose private ChainConnector archive;
  private TestBridge bridge;
  private StreamId stream;

  /**
   * The error messages with which an endpoint reports pruned logs. The empty string stands for an
   * endpoint that silently omits them.
   */
  private static final List<String> REFUSALS =
      List.of("pruned history unavailable", "computer says no", "");

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    stream = bridge.outgoing();
    proxy = MisbehavingRpc.inFrontOf(anvil);
    chain = bridge.connectorWithDefaultLimits(proxy.url());
    archive = bridge.connectorWithDefaultLimits(anvil.url());
  }

  private void prune(long oldestRetained, String refusal, boolean isHeaderKept) {
    proxy.inject((method, params, response) -> {
      if (method.equals("eth_getLogs")
          && isBefore(params.get(0).path("fromBlock"), oldestRetained)) {
        if (refusal.isEmpty()) {
          ((ArrayNode) response.get("result"))
              .removeIf(log -> isBefore(log.get("blockNumber"), oldestRetained));
        } else {
          refuse(response, refusal);
        }
      } else if (method.equals("eth_getCode") && isBefore(params.get(1), oldestRetained)) {
        refuse(response, "missing trie node");
      } else if (!isHeaderKept
          && method.equals("eth_getBlockByNumber")
          && isBefore(params.get(0), oldestRetained)) {
        if (refusal.isEmpty()) {
          response.putNull("result");
        } else {
          refuse(response, refusal);
        }
      }
    });
  }

  private static boolean isBefore(JsonNode block, long oldestRetained) {
    return block.isString()
        && block.stringValue().startsWith("0x")
        && Long.decode(block.stringValue()) < oldestRetained;
  }

  private static void refuse(ObjectNode response, String message) {
    response.remove("result");
    response.putObject("error").put("code", -32000).put("message", message);
  }

  private OutboxRead read(ChainConnector from, OutboxCursor cursor) throws Exception {
    return from.readOutbox(stream, cursor, from.heads().finalized(), 16);
  }

  private OutboxRead.Progress readFromArchive() throws Exception {
    return (OutboxRead.Progress) read(archive, archive.start(stream));
  }

  /** Sends entries after 40 idle blocks, finalizes them, and returns the number of their block. */
  private long sendLater(int entries) {
    anvil.mine(40);
    bridge.send(entries);
    long block = anvil.blockNumber();
    anvil.mine(3);
    return block;
  }

  @Test
  void aCursorOlderThanTheHistoryContinuesIfNoEntryIsPruned() throws Exception {
    sendLater(1);
    OutboxCursor stored = readFromArchive().next();
    long oldestRetained = sendLater(2);
    for (String refusal : REFUSALS) {
      for (boolean isHeaderKept : List.of(true, false)) {
        prune(oldestRetained, refusal, isHeaderKept);
        assertEquals(read(archive, stored), read(chain, stored), refusal);
      }
    }
  }

  @Test
  void aChainThatRestartsWithoutItsHistoryIsFollowedByItsParentHash() throws Exception {
    sendLater(1);
    OutboxCursor cursor = ((OutboxRead.Progress) read(chain, chain.start(stream))).next();
    prune(chain.heads().finalized().ref().number() + 1, "", false);
    sendLater(2);
    assertEquals(read(archive, cursor), read(chain, cursor));
  }

  @Test
  void aRebuiltFollowerNeedsNoMoreHistoryThanARestartedOne() throws Exception {
    sendLater(1);
    OutboxCursor cursor = ((OutboxRead.Progress) read(chain, chain.start(stream))).next();
    prune(sendLater(2), "", false);
    assertThrows(ChainUnavailableException.class, chain::heads);
    chain.dropCaches();
    assertEquals(read(archive, cursor), read(chain, cursor));
  }

  @Test
  void aStreamStartsWithoutItsDeploymentBlock() throws Exception {
    anvil.mine(10);
    prune(anvil.blockNumber() - 3, "", false);
    assertEquals(readFromArchive().next(), chain.start(stream));
    long oldestRetained = sendLater(2);
    for (String refusal : REFUSALS) {
      prune(oldestRetained, refusal, false);
      assertEquals(readFromArchive(), read(chain, chain.start(stream)), refusal);
    }
  }

  @Test
  void prunedEntriesAreNeverSkippedAndASecondEndpointSuppliesThem() throws Exception {
    OutboxCursor start = archive.start(stream);
    sendLater(1);
    long oldestRetained = sendLater(2);
    for (String refusal : REFUSALS) {
      prune(oldestRetained, refusal, false);
      assertThrows(ChainUnavailableException.class, () -> chain.start(stream));
      if (refusal.isEmpty()) {
        assertInstanceOf(OutboxRead.Suspect.class, read(chain, start));
      } else {
        String message =
            assertThrows(ChainUnavailableException.class, () -> read(chain, start)).getMessage();
        assertTrue(message.contains(refusal), message);
      }
      try (ChainConnector both = bridge.connector(proxy.url(), anvil.url())) {
        assertEquals(readFromArchive(), read(both, start));
      }
    }
  }

  @Test
  void theRegistryReportsWhenAValidatorSetExpires() throws Exception {
    RealContracts contracts = new RealContracts(anvil, TestBridge.OTHER);
    contracts.activate(TestBridge.KEY);
    anvil.mine(2);
    RegistryReader registry =
        new RegistryReader(chain.rsm(), contracts.registry(), List.of(anvil.url()));
    Instant now = Instant.ofEpochSecond(chain.heads().finalized().timestampSeconds());
    Duration left = Duration.between(now, registry.trustedUntil(Epoch.FIRST).orElseThrow());
    assertEquals(30, left.plusHours(1).toDays());
    assertThrows(IOException.class, () -> registry.trustedUntil(Epoch.FIRST.next()));
  }

  @Test
  void resumesInsideABlockAndAfterAPrunedOne() throws Exception {
    long oldestRetained = sendLater(3);
    OutboxRead.Progress all = readFromArchive();
    BlockRef block = all.blocks().getFirst().block().ref();
    List<OutboxEntry> entries = all.blocks().getFirst().entries();
    Hash32 first = new KeccakAccumulator().extend(stream, Hash32.ZERO, entries.getFirst());
    Hash32 last = all.next().acc();
    BlockHead head = chain.heads().finalized();

    prune(oldestRetained, REFUSALS.getFirst(), false);
    OutboxRead.Progress rest =
        (OutboxRead.Progress) read(chain, chain.resume(stream, block, 1, first, head));
    assertEquals(entries.subList(1, 3), rest.blocks().getFirst().entries());
    assertInstanceOf(
        OutboxRead.Suspect.class, read(chain, chain.resume(stream, block, 1, last, head)));
    assertThrows(
        ChainUnavailableException.class,
        () -> chain.resume(stream, new BlockRef(oldestRetained, first), 3, last, head));

    prune(oldestRetained + 1, REFUSALS.getFirst(), false);
    assertEquals(all.next(), chain.resume(stream, block, 3, last, head));
    assertThrows(
        ChainUnavailableException.class, () -> chain.resume(stream, block, 1, first, head));
    assertThrows(
        ChainUnavailableException.class, () -> chain.resume(stream, block, 3, first, head));
    assertThrows(ChainUnavailableException.class, () -> chain.resume(stream, block, 4, last, head));
  }
}
