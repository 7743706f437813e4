package dev.mallard.operations.evm.price;

import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.RemoteSet;
import dev.mallard.operations.family.model.price.GasNeeds;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes a suitable {@code messageGas}, the fixed amount of gas that every message pays for. Part
 * of it pays for verifying the certificates of the message and of its receipt, so it grows with the
 * validator sets of both chains. Another part pays for the state that a failed message creates.
 */
public final class MessageGas {
  private static final int UNUSUAL_FACTOR = 2;

  /**
   * The number of storage slots that are counted for a failed message on the destination, if a
   * chain has raised the cost of storage. The failure fills one slot outside the message's gas
   * limit. A second stands for the higher cost of the delivery's other writes.
   */
  private static final int FAILURE_SLOTS = 2;

  /**
   * The number of storage slots that are counted for a receipt on the source, if a chain has raised
   * the cost of storage. A response that the sending contract fails to handle fills one slot, and
   * an epoch's first fee fills two. A fourth stands for the other writes.
   */
  private static final int RECEIPT_SLOTS = 4;

  private MessageGas() {}

  /**
   * Returns the gas that messages and payouts need on a chain with these storage costs. The
   * contracts' default figures assume the costs of the Prague fork.
   */
  public static GasNeeds needs(StateGas costs) {
    long rise = Math.max(0, costs.slot() - StateGas.PRAGUE.slot());
    long accountRise = Math.max(0, costs.account() - StateGas.PRAGUE.account());
    Map<Carrier.Kind, Long> raised = new EnumMap<>(Carrier.Kind.class);
    for (Carrier.Kind kind : Carrier.Kind.values()) {
      long extra = extraArrivalGas(kind, rise, accountRise);
      if (extra > 0) {
        raised.put(kind, Math.min(kind.gasMin() + extra, kind.gasMax()));
      }
    }
    return new GasNeeds(raised, FAILURE_SLOTS * rise, RECEIPT_SLOTS * rise);
  }

  /**
   * Returns the gas that a payout needs beyond the default of the contract that makes it. It covers
   * the more expensive of two cases: the first delayed payout, and a payment of native tokens to a
   * new account. A first mint needs less than a first delayed payout.
   */
  private static long extraArrivalGas(Carrier.Kind kind, long slotRise, long accountRise) {
    return switch (kind) {
      // The first delayed payout fills five storage slots. A sixth is counted for the higher cost
      // of its other writes, which the default gas does not cover.
      case TOKEN_BRIDGE -> Math.max(6 * slotRise, accountRise);
      // The first delayed payout fills six storage slots. A route's first payout of native tokens
      // from its reserve fills two.
      case ROUTE -> Math.max(6 * slotRise, accountRise + 2 * slotRise);
      // A gas pool never delays a payout. Its first payout fills the storage slot of the daily
      // total.
      case GAS_POOL -> accountRise + slotRise;
    };
  }

  /**
   * Returns the largest number of signatures that a certificate can need, which is the case when
   * the validators with the smallest stakes sign.
   */
  public static long signersMax(StakeTable table) {
    return signersMax(
        table.stakes().stream().map(Stake::units).toList(), table.faultModel().u().units());
  }

  /**
   * Returns the most signatures that a certificate can need in a future validator set with these
   * stakes, whose quorum is over 2/3 of the stake.
   */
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
    Optional<NamedTable> own = RemoteSet.of(source, source.read(source.registryReader().epoch()));
    BigInteger epoch = source.read(source.inboxReader().stream(destination)).epoch();
    if (own.isEmpty() || epoch.signum() == 0) {
      return Optional.empty();
    }
    var remote = source.read(source.inboxReader().stakeTable(destination, epoch));
    long signers = signersMax(own.get().table()) + signersMax(remote.stakes(), remote.u());
    return Optional.of(source.read(source.outboxReader().messageGasFor(signers)));
  }

  /**
   * Returns whether {@code messageGas} is far from the recommended value, or cannot pay for the
   * receipt of a failed message even without signatures.
   *
   * @param usual the value that the Outbox recommends
   */
  static boolean isUnusual(long messageGas, long usual, GasNeeds source) {
    return messageGas > UNUSUAL_FACTOR * (usual + source.receiptGas())
        || UNUSUAL_FACTOR * messageGas < usual
        || messageGas < Price.MESSAGE_GAS_MIN + source.receiptGas();
  }
}
