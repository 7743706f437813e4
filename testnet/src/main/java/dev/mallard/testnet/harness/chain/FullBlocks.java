package dev.mallard.testnet.harness.chain;

import dev.mallard.operations.evm.client.ChainClient;
import java.io.IOException;
import java.math.BigInteger;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.methods.response.EthBlock;

/** Reads whole blocks of a test chain, as evidence that does not depend on Mallard's reader. */
public final class FullBlocks {
  private FullBlocks() {}

  /** Returns a block with its transactions. */
  public static EthBlock.Block read(ChainClient chain, long number) throws IOException {
    var which = DefaultBlockParameter.valueOf(BigInteger.valueOf(number));
    EthBlock.Block block =
        chain.requireSuccess(chain.web3j().ethGetBlockByNumber(which, true).send()).getBlock();
    if (block == null) {
      throw new IOException("chain " + chain.chainId() + " did not return block " + number);
    }
    return block;
  }
}
