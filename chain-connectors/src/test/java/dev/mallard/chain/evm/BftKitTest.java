package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.cometbft.LightClient;
import dev.mallard.chain.cometbft.LightClientOptions;
import dev.mallard.chain.cometbft.TrustedBlock;
import dev.mallard.chain.kit.ChainUnderTest;
import dev.mallard.chain.kit.ConnectorKit;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the connector test kit on a CometBFT chain, where a light client proves finality from the
 * validators' signatures.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
@Tag("daily")
final class BftKitTest extends ConnectorKit {
  private Optional<BftNode> node = Optional.empty();

  @BeforeAll
  void startChain(@TempDir Path folder) throws Exception {
    node = Optional.of(BftNode.start(BftNode.binary(), folder));
  }

  @AfterAll
  void stopChain() {
    node.ifPresent(BftNode::close);
  }

  @Override
  protected ChainUnderTest open(Path folder) throws Exception {
    BftNode running = node.orElseThrow();
    BlockRef trusted = running.newest();
    LightClientOptions options =
        new LightClientOptions(
            List.of(running.cometUrl()), new TrustedBlock(trusted), Duration.ofDays(1));
    return new EvmChainUnderTest(
        running, new LightClient(options, folder.resolve("proven-block"), InstantSource.system()));
  }
}
