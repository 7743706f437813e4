package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.RemoteStream.OUTGOING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector.Warning;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.spi.HealthCheck;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The part of {@link ConnectorScenario} about an algod's load, history and release. */
abstract class OperationScenario extends RecordedScenario {
  private static final long ROUND_MILLIS = 2_800;

  /** Two minutes, which the intervals of a node's periodic reads divide. */
  private static final int IDLE_BLOCKS = 43;

  /** {@code AlgorandNodeOperationTest} counts the same for a real node. */
  @Test
  final void anIdleNodeMakesAtMost150000RequestsADay() throws IOException {
    connector.duties().perform(0); // The first heartbeat.
    onChain(() -> bridge.passRounds(1));
    OutboxCursor cursor = views.readAll().end();
    long first = cursor.block().number();
    Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    server.tamper((path, body) -> {
      counts.merge(path.replaceAll("\\?.*", "").replaceAll("/[0-9A-Z]+\\b", "/*"), 1, Integer::sum);
      return body;
    });
    for (int block = 1; block <= IDLE_BLOCKS; block++) {
      onChain(() -> bridge.passRounds(1));
      cursor = follow(cursor).next();
      assertEquals(first + block, cursor.block().number());
      readPeriodically(block);
    }

    long requests = counts.values().stream().mapToLong(Integer::longValue).sum();
    long daily = requests * Duration.ofDays(1).toMillis() / (IDLE_BLOCKS * ROUND_MILLIS);
    String report = daily + " requests a day; in " + IDLE_BLOCKS + " blocks: " + counts;
    System.out.println(report);
    assertTrue(daily <= 150_000, report);
  }

  @Test
  final void theFirstCallAfterQuietBlocksIsSeenInItsOwnBlock() throws IOException {
    OutboxCursor cursor = views.readAll().end();
    for (int i = 0; i < 2; i++) {
      onChain(() -> bridge.passRounds(1));
      cursor = follow(cursor).next();
    }

    onChain(() -> Deployment.send(bridge, Bytes.of(1)));
    OutboxRead.Progress sent = follow(cursor);
    assertEquals(1, sent.next().count());
    assertEquals(OptionalLong.of(1), connector.sentCount(OUTGOING, sent.next().block()));

    remote.message(deployment.recipientAddress(), TestRecipient.SUCCEED);
    onChain(() -> remote.acceptOnly(bridge, 1, 1));
    cursor = follow(sent.next()).next();
    assertEquals(1, connector.inbox(INCOMING, cursor.block()).count());
    // The submitter has the first turn.
    onChain(() -> bridge.passRounds(3));
    connector.onBlockAfter(cursor.block().number());
    onChain(() -> {});
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomesByPolling());
  }

  @Test
  final void aPollFindsABlockThatNoNotificationAnnounced() throws IOException {
    onChain(() -> bridge.passRounds(1));
    connector.onBlockAfter(startRound);
    assertEquals(startRound + 1, views.round());
    onChain(() -> bridge.passRounds(1));
    assertEquals(startRound + 2, views.round());
  }

  @Test
  @Tag("CATCH-2")
  final void anArchivalAlgodSuppliesAPrunedEntry() throws IOException {
    OutboxCursor cursor = views.readAll().end();
    onChain(() -> {
      Deployment.send(bridge, Bytes.of(1));
      bridge.passRounds(2);
    });
    long oldest = views.round();
    try (AlgodProxy pruning = proxy();
        AlgodProxy archival = proxy()) {
      pruning.oldestBlock = oldest;
      Views node = new Views(open(deployment.options("", pruning.url(), archival.url())));
      archival.isDown = true;
      String problem =
          String.valueOf(
              assertThrows(ChainUnavailableException.class, () -> node.read(cursor)).getMessage());
      assertTrue(problem.endsWith("pruned the block of entry 1"), problem);

      archival.isDown = false;
      assertEquals(
          List.of(Bytes.of(1)),
          node.read(cursor).entries().stream().map(OutboxEntry::payload).toList());
      assertTrue(node.connector().endpoints().getFirst().isInUse());
    }
  }

  @Test
  final void theCheckNamesTheSettingThatKeepsBlocks() throws IOException {
    try (AlgodProxy pruning = proxy()) {
      pruning.oldestBlock = startRound;
      HealthCheck pruned = liveChecks(pruning.url()).getLast();
      assertTrue(
          !pruned.ok() && pruned.detail().contains("before round " + startRound), pruned::toString);
      assertTrue(pruned.remedy().contains("MaxBlockHistoryLookback"), pruned::toString);

      assertEquals(
          liveChecks(server.url()).getLast(),
          liveChecks(pruning.url(), server.url()).getLast(),
          "the longest history counts");
    }
  }

  @Test
  final void aConsensusUpgradeThatAlgodLacksIsAnnounced() throws IOException {
    assertEquals(List.of(), connector.warnings());
    assertEquals("", liveChecks(server.url()).getFirst().remedy());

    showMissingUpgrade(startRound + 10_000);
    BlockHead _ = views.head();
    Warning warning = connector.warnings().getFirst();
    assertEquals("consensus", warning.component());
    assertTrue(
        warning.detail().endsWith("to v99, and stops before round " + (startRound + 10_000)),
        warning::toString);
    HealthCheck ahead = liveChecks(server.url()).getFirst();
    assertTrue(ahead.ok() && ahead.remedy().contains("install"), ahead::toString);

    showMissingUpgrade(startRound + 1);
    assertFalse(liveChecks(server.url()).getFirst().ok(), "algod has stopped");

    server.tamper((path, body) -> body);
    BlockHead _ = views.head();
    assertEquals(List.of(), connector.warnings());
  }

  /** Makes the calls with which a node handles a new-head notification. */
  private OutboxRead.Progress follow(OutboxCursor cursor) throws IOException {
    connector.onBlockAfter(cursor.block().number());
    BlockHead head = connector.heads().finalized();
    InboxState _ = connector.settled(INCOMING, connector.inbox(INCOMING, head.ref()));
    return assertInstanceOf(
        OutboxRead.Progress.class, connector.readOutbox(OUTGOING, cursor, head, 32));
  }

  /** Makes the reads of a node's upkeep, health and governance threads that are due in a block. */
  private void readPeriodically(int block) throws IOException {
    if (isDue(block, 15)) {
      var _ = connector.recovery(INCOMING, views.head().ref());
      connector.duties().perform(0);
    }
    if (isDue(block, 30)) {
      var _ = connector.funds(Deployment.NODE.address(), 1);
    }
    if (isDue(block, 60)) {
      BridgeReader reader =
          new BridgeReader(server.client(), deployment.options("", server.url()).apps());
      var _ = reader.globals();
      var _ = reader.stream(RemoteStream.CHAIN);
      var _ = reader.algod().block(reader.source(RemoteStream.CHAIN).orElseThrow().round());
    }
  }

  private static boolean isDue(int block, long seconds) {
    return block * ROUND_MILLIS % (1_000 * seconds) < ROUND_MILLIS;
  }

  private Map<Long, Outcome> outcomesByPolling() throws IOException {
    BlockHead _ = views.head(); // This one is the announced block.
    return views.outcomesAfter(startRound);
  }

  private void showMissingUpgrade(long round) {
    server.tamper((path, body) ->
        path.equals("/v2/status")
            ? Bytes.wrap(
                new String(body.toArray(), UTF_8)
                    .replaceFirst("\"next-version\":\"[^\"]*\"", "\"next-version\":\"v99\"")
                    .replaceFirst(
                        "\"next-version-round\":[0-9]+", "\"next-version-round\":" + round)
                    .replace("\"next-version-supported\":true", "\"next-version-supported\":false")
                    .getBytes(UTF_8))
            : body);
  }

  private List<HealthCheck> liveChecks(URI... urls) {
    return new DeploymentCheck(deployment.options("", urls)).liveChecks(1);
  }

  private AlgodProxy proxy() throws IOException {
    return new AlgodProxy(new HttpEndpoint(server.url(), Duration.ofMinutes(2), 8 << 20));
  }
}
