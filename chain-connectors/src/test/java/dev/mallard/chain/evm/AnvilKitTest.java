package dev.mallard.chain.evm;

import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.kit.ChainUnderTest;
import dev.mallard.chain.kit.ConnectorKit;
import java.nio.file.Path;

/** Runs the connector test kit on Anvil, which mines a block for each transaction. */
final class AnvilKitTest extends ConnectorKit {
  @Override
  protected ChainUnderTest open(Path folder) throws Exception {
    Anvil anvil = Anvil.start(folder, 7001);
    return new EvmChainUnderTest(anvil, FinalityProof.NODE_IS_TRUSTED) {
      @Override
      public void close() {
        super.close();
        anvil.close();
      }
    };
  }
}
