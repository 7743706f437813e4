package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/**
 * One chain's record of its own epochs, and of the remote validator sets that its Inbox has
 * accepted.
 */
interface EpochLog extends AutoCloseable {
  /** The block time of a transaction, and its gas; 0 on a chain without gas. */
  record Inclusion(long seconds, long gas) {}

  static EpochLog open(Side side) throws IOException {
    return side.isAlgorand()
        ? new AlgorandEpochLog(side, AlgodChain.reader(side))
        : new EvmEpochLog(side);
  }

  long newest() throws IOException;

  /** Returns the epoch of a remote chain that the Inbox trusts. */
  long trusted(RsmId source) throws IOException;

  Inclusion begun(long epoch) throws IOException;

  Inclusion adopted(RsmId source, long epoch) throws IOException;

  /** Returns the stakes of a local epoch, in the units of {@code --stakes}. */
  Map<BridgeAddress, BigInteger> table(long epoch) throws IOException;

  /** Returns the key that replaced the given key and took over its bond, if any. */
  Optional<BridgeAddress> successor(BridgeAddress key) throws IOException;

  @Override
  void close();
}
