package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.internal.rpc.NewHeadSubscriptionTest;
import dev.mallard.stake.Hash32;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A connector behind two misbehaving proxies, whose blocks, polls and clock a test controls. */
abstract class PolledConnectorFixture {
  @AutoClose Anvil anvil;
  @AutoClose MisbehavingRpc proxy;
  @AutoClose MisbehavingRpc backup;
  @AutoClose ChainConnector chain;
  TestBridge bridge;
  private Consumer<Optional<Hash32>> onNewHead;
  boolean isNotified = true;
  Instant now = Instant.now();
  Duration slept = Duration.ZERO;
  ChainHeads heads;
  OutboxCursor cursor;
  private long delivered;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    anvil.rpc("anvil_setBlockTimestampInterval", 1);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    backup = MisbehavingRpc.inFrontOf(anvil);
  }

  void connect(int quorum, ChainProfile profile) throws Exception {
    EvmOptions options =
        NewHeadSubscriptionTest.withWebSocket(
            bridge.options(List.of(proxy.url(), backup.url())), anvil.port());
    chain =
        new EvmConnector(
            options,
            profile,
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            new CredentialsSigner(TestBridge.KEY),
            quorum,
            new Environment());
    cursor = chain.start(bridge.outgoing());
    mineEmpty(3);
    assertEquals(List.of(), readAll());
    assertEquals(0, confirm().count());
  }

  /** Mines and polls a block that has entries and a delivery. */
  void mineBusy(int entries) throws Exception {
    mineUnpolled(entries);
    poll();
  }

  void mineUnpolled(int entries) throws Exception {
    delivered++;
    anvil.rpc("evm_setAutomine", false);
    bridge.enqueue(entries, bridge.delivery(delivered, delivered));
    anvil.mine(1);
    anvil.rpc("evm_setAutomine", true);
  }

  void mineEmpty(int blocks) throws Exception {
    for (int i = 0; i < blocks; i++) {
      anvil.mine(1);
      poll();
    }
  }

  void poll() throws Exception {
    if (isNotified) {
      onNewHead.accept(
          Optional.of(
              Hash32.fromHex(
                  anvil.rpc("eth_getBlockByNumber", "latest", false).get("hash").stringValue())));
    }
    heads = chain.heads();
    chain.inbox(bridge.incoming(), heads.latest().ref());
  }

  InboxState confirm() throws Exception {
    return chain.confirmInbox(
        bridge.incoming(), chain.inbox(bridge.incoming(), heads.finalized().ref()));
  }

  List<InboxEvent> events(BlockHead block) throws Exception {
    return chain.inboxEvents(bridge.incoming(), block.ref().number(), block.ref().number());
  }

  List<OutboxEntry> readAll() throws Exception {
    return readAll(chain).stream().flatMap(block -> block.entries().stream()).toList();
  }

  List<BlockEntries> readAll(ChainConnector reader) throws Exception {
    List<BlockEntries> blocks = new ArrayList<>();
    OutboxRead.Progress read;
    do {
      read =
          assertInstanceOf(
              OutboxRead.Progress.class,
              reader.readOutbox(bridge.outgoing(), cursor, heads.finalized(), 32));
      for (BlockEntries part : read.blocks()) {
        boolean isContinued = !blocks.isEmpty() && blocks.getLast().block().equals(part.block());
        blocks.add(isContinued ? blocks.removeLast().and(part) : part);
      }
      cursor = read.next();
    } while (read.isLastOpen());
    return blocks;
  }

  /**
   * Compares the finalized events and entries with those of a connector that has cached nothing.
   */
  void requireTrueReads() throws Exception {
    try (ChainConnector direct = bridge.connectorWithDefaultLimits(anvil.url())) {
      long block = heads.finalized().ref().number();
      assertEquals(direct.inboxEvents(bridge.incoming(), block, block), events(heads.finalized()));
      OutboxCursor from = cursor;
      List<BlockEntries> expected = readAll(direct);
      cursor = from;
      assertEquals(expected, readAll(chain));
    }
  }

  /** Real HTTP, with the test's clock and notifications, and without background checks. */
  private final class Environment implements RpcEnvironment, RpcEnvironment.Timer {
    private final RpcEnvironment system = RpcEnvironment.system(RpcLimits.DEFAULT);

    @Override
    public Transport connect(URI url, Duration timeout, int responseBytesMax) {
      return system.connect(url, Duration.ofMinutes(1), responseBytesMax);
    }

    @Override
    public RpcEnvironment.Timer timer() {
      return this;
    }

    @Override
    public long nanoTime() {
      return slept.toNanos();
    }

    @Override
    public void sleep(Duration duration) {
      slept = slept.plus(duration);
    }

    @Override
    public InstantSource wallClock() {
      return () -> now;
    }

    @Override
    public InstantSource steadyClock() {
      return () -> now;
    }

    @Override
    public void execute(Runnable task) {}

    @Override
    public void watchHeads(URI url, Consumer<Optional<Hash32>> listener) {
      onNewHead = listener;
    }

    @Override
    public void close() {
      system.close();
    }
  }
}
