package dev.mallard.operations.evm.price;

import dev.mallard.chain.evm.EvmReader;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.EthGasPrice;

/** Reads what a unit of gas costs on an EVM chain, in wei and without a margin. */
public final class GasHistory {
  /** The number of blocks whose median is taken. */
  private static final int SAMPLES = 15;

  private GasHistory() {}

  /** Returns the present price. */
  public static BigInteger present(DeployedChain chain) throws IOException {
    EthGasPrice price = chain.chain().web3j().ethGasPrice().send();
    if (price.hasError() || price.getResult() == null) {
      throw new IOException(chain.file().label() + " did not return its gas price");
    }
    return price.getGasPrice();
  }

  /**
   * Returns the median base fee of evenly spaced blocks of a period, plus the present tip. It is
   * empty if the contracts are younger than the period.
   */
  public static Optional<BigInteger> median(DeployedChain chain, Duration period)
      throws IOException {
    PinnedChain newest = PinnedChain.newest(chain.file(), chain.chain(), chain.version());
    long before = new BlockTimes(newest).lastBlockBefore(newest.time().minus(period));
    if (before < chain.file().deploymentBlock()) {
      return Optional.empty();
    }
    EvmReader blocks = chain.chain().blocks();
    List<BigInteger> fees = new ArrayList<>();
    for (int i = 0; i < SAMPLES; i++) {
      fees.add(blocks.baseFee(newest.block() - (newest.block() - before) * i / SAMPLES));
    }
    BigInteger tip = present(chain).subtract(fees.getFirst()).max(BigInteger.ZERO);
    Collections.sort(fees);
    return Optional.of(fees.get(SAMPLES / 2).add(tip));
  }
}
