package dev.mallard.evm.price;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Computes the {@code messageGas} that fits the validator sets of two chains. This fixed part of a
 * message's price covers its certificates and its receipt.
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
   * Returns the Outbox's {@code messageGasFor} for the source's current validator set and the
   * remote set that its Inbox trusts, or empty if either set is missing.
   */
  static Optional<Long> usual(DeployedChain source, BigInteger destination) throws IOException {
    Optional<NamedTable> own = RemoteSet.of(source, callView(source.registry().epoch()));
    BigInteger epoch = callView(source.inbox().stream(destination)).component3();
    if (own.isEmpty() || epoch.signum() == 0) {
      return Optional.empty();
    }
    var remote = callView(source.inbox().stakeTable(destination, epoch));
    long signers =
        signersMax(own.get().table()) + signersMax(remote.component2(), remote.component3());
    return Optional.of(
        callView(source.outbox().messageGasFor(BigInteger.valueOf(signers))).longValueExact());
  }

  /**
   * Returns whether {@code messageGas} is more than twice the usual value, or less than half of it.
   */
  static boolean isUnusual(long messageGas, long usual) {
    return messageGas > UNUSUAL_FACTOR * usual || UNUSUAL_FACTOR * messageGas < usual;
  }
}
