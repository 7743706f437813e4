package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FinalityProof;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests how the connector uses a {@code FinalityProof} to verify the finalized head that an
 * endpoint reports.
 */
@Tag("OUT-2")
final class ProvenHeadsTest {
  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc liar;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    liar = MisbehavingRpc.before(anvil);
    liar.with((method, params, answer) -> {
      if (method.equals("eth_getBlockByNumber")
          && params.get(0).stringValue().equals("finalized")) {
        ((ObjectNode) answer.get("result")).put("hash", "0x" + "ab".repeat(32));
      }
    });
  }

  private static Optional<String> unlessEqual(BlockHead truth, BlockHead head) {
    return head.equals(truth) ? Optional.empty() : Optional.of("the validators signed another");
  }

  @Test
  void anEndpointThatCallsAnUnsignedBlockFinalIsPassedOver() throws Exception {
    BlockHead truth;
    try (ChainConnector trusting = bridge.connector(anvil.url())) {
      truth = trusting.heads().finalized();
    }
    FinalityProof proof = head -> unlessEqual(truth, head);
    try (ChainConnector chain = bridge.connector(proof, liar.url(), anvil.url());
        ChainConnector alone = bridge.connector(proof, liar.url())) {
      assertEquals(truth, chain.heads().finalized());
      assertEquals(1, chain.health().suspectReads());
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, alone::heads);
      assertTrue(e.getMessage().contains("the validators signed another"), e.getMessage());
    }
  }

  @Test
  void aProofThatComesAMomentLaterIsWaitedFor() throws Exception {
    AtomicInteger early = new AtomicInteger(2);
    FinalityProof proof =
        head -> {
          if (early.getAndDecrement() > 0) {
            throw new ChainUnavailableException("not signed yet");
          }
          return Optional.empty();
        };
    URI url = anvil.url();
    try (ChainConnector chain = bridge.connector(proof, url)) {
      assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
      early.set(1_000);
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, chain::heads);
      assertTrue(e.getMessage().contains("not signed yet"), e.getMessage());
    }
  }
}
