package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.kit.Submissions;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the RPC quorum with an honest chain and a forged one that has the same chain id and
 * contracts.
 */
@Tag("OUT-5")
final class RpcQuorumTest {

  @AutoClose private Anvil honest;
  @AutoClose private Anvil forger;
  @AutoClose private MisbehavingRpc second;
  private TestBridge bridge;

  @BeforeEach
  void start(@TempDir Path one, @TempDir Path other) throws Exception {
    honest = Anvil.start(one, 7001);
    forger = Anvil.start(other, 7001);
    second = MisbehavingRpc.inFrontOf(honest);
    bridge = new TestBridge(honest);
    bridge.send(1);
    honest.mine(4);
    new TestBridge(forger).send(3);
    forger.mine(40);
  }

  private ChainConnector connector(int quorum, URI... urls) {
    EvmOptions options = bridge.options(List.of(urls));
    return new EvmConnector(
        options,
        ChainProfile.NONE,
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        new CredentialsSigner(TestBridge.KEY),
        quorum,
        RpcEnvironment.system(RpcLimits.DEFAULT));
  }

  private OutboxCursor read(ChainConnector chain) throws ChainUnavailableException {
    BlockHead finalized = chain.heads().finalized();
    OutboxCursor start = chain.start(bridge.outgoing());

    OutboxRead read = chain.readOutbox(bridge.outgoing(), start, finalized, 8);
    return assertInstanceOf(OutboxRead.Progress.class, read).next();
  }

  @Test
  void twoEndpointsOutvoteAPreferredForger() throws Exception {
    try (ChainConnector chain = connector(2, forger.url(), honest.url(), second.url())) {
      assertEquals(honest.blockNumber(), chain.heads().latest().ref().number());
      assertEquals(1, read(chain).count());
      assertEquals(EndpointStatus.State.FORKED, chain.endpoints().getFirst().state());
    }
  }

  @Test
  void withoutAQuorumThereAreNoHeads() {
    try (ChainConnector chain = connector(2, forger.url(), honest.url())) {
      String problem = assertThrows(ChainUnavailableException.class, chain::heads).getMessage();
      assertTrue(problem.contains("rpc-quorum = 2"), problem);
    }
  }

  @Test
  void aStoredBlockKeepsASingleEndpointFromStartingTheNodeOnAnotherChain() throws Exception {
    BlockRef stored;
    try (ChainConnector earlierRun = connector(1, honest.url())) {
      stored = read(earlierRun).block();
    }
    try (ChainConnector chain = connector(1, forger.url(), honest.url())) {
      chain.expectFinalized(stored);
      assertEquals(honest.blockNumber(), chain.heads().latest().ref().number());
    }
  }

  @Test
  @Tag("GC-3")
  void anInboxStateWithoutAMatchingDeliveryIsCorrectedOrRejected() throws Exception {
    try (ChainConnector chain = connector(1, second.url())) {
      new Submissions(chain.submitter(bridge.incoming())).mined(bridge.delivery(1, 1));
      honest.mine(4);
      InboxState real = chain.inbox(bridge.incoming(), chain.heads().finalized().ref());
      InboxState invented = new InboxState(real.at(), 9, 9, real.epoch(), real.acc());
      assertEquals(real, chain.confirmInbox(bridge.incoming(), invented));

      String result =
          BridgeAbi.word(9)
              + (BridgeAbi.word(9) + BridgeAbi.word(1) + real.acc().toHex()).replace("0x", "");
      second.inject((method, params, response) -> {
        if (method.equals("eth_call")) {
          response.put("result", result);
        }
      });
      assertThrows(
          ChainUnavailableException.class, () -> chain.confirmInbox(bridge.incoming(), invented));
    }
  }

  @Test
  @Tag("GC-3")
  void anInboxStateWithoutARecentLogNeedsTwoEqualResponses() throws Exception {
    honest.mine(2_100);
    try (ChainConnector chain = connector(1, second.url())) {
      InboxState real = chain.inbox(bridge.incoming(), chain.heads().finalized().ref());
      InboxState invented = new InboxState(real.at(), 9, 9, real.epoch(), real.acc());
      AtomicLong count = new AtomicLong(9);
      second.inject((method, params, response) -> {
        if (method.equals("eth_call")) {
          String next = BridgeAbi.word(count.incrementAndGet());
          response.put(
              "result", next + (next + BridgeAbi.word(1) + real.acc().toHex()).replace("0x", ""));
        }
      });
      assertThrows(
          ChainUnavailableException.class, () -> chain.confirmInbox(bridge.incoming(), invented));
    }
  }

  @Test
  void aForgerCannotChooseWhereANewNodeStarts() throws Exception {
    try (ChainConnector chain = connector(2, forger.url(), honest.url(), second.url());
        ChainConnector alone = connector(1, honest.url())) {
      assertEquals(alone.start(bridge.outgoing()), chain.start(bridge.outgoing()));
    }
  }
}
