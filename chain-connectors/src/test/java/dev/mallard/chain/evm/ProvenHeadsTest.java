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
  @AutoClose private MisbehavingRpc byzantineRpc;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    byzantineRpc = MisbehavingRpc.inFrontOf(anvil);
    byzantineRpc.inject((method, params, response) -> {
      if (method.equals("eth_getBlockByNumber")
          && params.get(0).stringValue().equals("finalized")) {
        ((ObjectNode) response.get("result")).put("hash", "0x" + "ab".repeat(32));
      }
    });
  }

  private static Optional<String> unlessEqual(BlockHead genuine, BlockHead head) {
    return head.equals(genuine) ? Optional.empty() : Optional.of("the validators signed another");
  }

  @Test
  void anEndpointThatReportsAnUnsignedBlockAsFinalIsSkipped() throws Exception {
    BlockHead genuine;
    try (ChainConnector trusting = bridge.connector(anvil.url())) {
      genuine = trusting.heads().finalized();
    }
    FinalityProof proof = head -> unlessEqual(genuine, head);
    try (ChainConnector chain = bridge.connector(proof, byzantineRpc.url(), anvil.url());
        ChainConnector alone = bridge.connector(proof, byzantineRpc.url())) {
      assertEquals(genuine, chain.heads().finalized());
      assertEquals(1, chain.health().suspectReads());
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, alone::heads);
      assertTrue(e.getMessage().contains("the validators signed another"), e.getMessage());
    }
  }

  @Test
  void aBrieflyUnavailableProofIsRetried() throws Exception {
    AtomicInteger failuresLeft = new AtomicInteger(2);
    FinalityProof proof =
        head -> {
          if (failuresLeft.getAndDecrement() > 0) {
            throw new ChainUnavailableException("not signed yet");
          }
          return Optional.empty();
        };
    URI url = anvil.url();
    try (ChainConnector chain = bridge.connector(proof, url)) {
      assertEquals(anvil.blockNumber(), chain.heads().latest().ref().number());
      failuresLeft.set(1_000);
      ChainUnavailableException e = assertThrows(ChainUnavailableException.class, chain::heads);
      assertTrue(e.getMessage().contains("not signed yet"), e.getMessage());
    }
  }
}
