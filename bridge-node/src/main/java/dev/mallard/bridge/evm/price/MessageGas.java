package dev.mallard.bridge.evm.price;

import static dev.mallard.bridge.evm.client.ContractViews.callView;

import dev.mallard.bridge.evm.client.ContractState;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.RemoteSet;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Computes a suitable {@code messageGas}, the fixed amount of gas that every message pays for. Part
 * of it pays for verifying the certificates of the message and of its receipt, so it grows with the
 * validator sets of both chains.
 */
public final class MessageGas {
  private static final int UNUSUAL_FACTOR = 2;

  private MessageGas() {}

  /**
   * Returns the largest number of signatures that a certificate can need, which is the case when
   * the validators with the smallest stakes sign.
   */
  public static long signersMax(StakeTable table) {
    return signersMax(
        table.stakes().stream().map(Stake::units).toList(), table.faultModel().u().units());
  }

  /** Returns that number for a registry's future set, whose quorum is over 2/3 of the stake. */
  public static long signersMax(List<BigInteger> stakes) {
    BigInteger total = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
    return signersMax(stakes, total.subtract(BigInteger.ONE).divide(BigInteger.valueOf(3)));
  }

  private static long signersMax(List<BigInteger> stakes, BigInteger u) {
    List<BigInteger> ascending = stakes.stream().sorted().toList();
    BigInteger left = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
    int signers = 0;
    while (left.compareTo(u) > 0) {
      left = left.subtract(ascending.get(signers++));
    }
    return signers;
  }

  /**
   * Returns the {@code messageGas} that the Outbox recommends, given how many signatures the
   * certificates of both chains can need. Returns empty if the source has no validator set yet, or
   * if the source's Inbox has no validator set for the destination.
   */
  public static Optional<Long> usual(DeployedChain source, BigInteger destination)
      throws IOException {
    Optional<NamedTable> own = RemoteSet.of(source, callView(source.registry().epoch()));
    BigInteger epoch = ContractState.incoming(source.inbox(), destination).epoch();
    if (own.isEmpty() || epoch.signum() == 0) {
      return Optional.empty();
    }
    var remote = ContractState.stakeTable(source.inbox(), destination, epoch);
    long signers = signersMax(own.get().table()) + signersMax(remote.stakes(), remote.u());
    return Optional.of(
        callView(source.outbox().messageGasFor(BigInteger.valueOf(signers))).longValueExact());
  }

  /**
   * Returns whether {@code messageGas} is more than twice or less than half of {@code usual}, the
   * value that the Outbox recommends.
   */
  static boolean isUnusual(long messageGas, long usual) {
    return messageGas > UNUSUAL_FACTOR * usual || UNUSUAL_FACTOR * messageGas < usual;
  }
}
