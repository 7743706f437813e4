package dev.mallard.operations.evm.deploy;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.DeliveryBudget;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Checks that a chain's transactions are large enough for deploying the contracts and for
 * delivering a stream's bundles ([OUT-3]), so that an unsuitable chain is refused before any gas is
 * spent.
 */
public final class ChainCapacity {
  /**
   * The lowest transaction gas limit that a supported chain may have. At Prague's costs, deploying
   * the TokenBridge needs the most gas; the largest entry with a certificate of 100 validators
   * needs less. A plan checks each deployment against the chain's own costs.
   */
  public static final long TRANSACTION_GAS_MIN = 6_000_000;

  private static final int LEDGER_VALIDATORS = 100;

  private static final String REMEDY =
      ": raise the chain's block gas limit or its RPC's gas cap, or correct transaction-gas-max";

  /**
   * The largest backlog of unexecuted messages, in gas. It is twice the Outbox's {@code
   * BACKLOG_GAS_MAX}, because while a validator set's replacement is announced, tokens that return
   * to their origin chain may fill the backlog that far.
   */
  private static final long BACKLOG_GAS_MAX = 2 * 24_000_000_000L;

  private ChainCapacity() {}

  /** Returns the bounds on what a chain may send to another. */
  public static SourceLimits limitsTo(DeployedChain deployment, RsmId destination)
      throws IOException {
    StakeRegistryReader registry = deployment.registryReader();
    boolean canLower = !hasVersion1Limits(deployment);
    BigInteger toArrive =
        deployment
            .read(registry.tableSeconds())
            .subtract(deployment.read(registry.epochSecondsMax()));
    return new SourceLimits(
        deployment.id(),
        Math.toIntExact(deployment.read(registry.validatorsMax())),
        canLower
            ? recordedLimits(deployment, BigInteger.valueOf(destination.value()))
            : BundleLimits.V1,
        canLower,
        isFree(deployment, BigInteger.valueOf(destination.value())),
        new SourceLimits.Backlog(
            BACKLOG_GAS_MAX / MessagePrice.MESSAGE_GAS_MIN,
            !deployment.version().has(ContractsFeature.BACKLOG_IN_GAS),
            DeploymentCheck.seconds(toArrive).toSeconds()));
  }

  private static boolean isFree(DeployedChain source, BigInteger destination) throws IOException {
    OutboxReader outbox = source.outboxReader();
    // The Outbox's fee quote reverts while its backlog of unexecuted messages is full.
    return source.read(outbox.priceBounds(destination)).setAt().signum() != 0
        && source
            .readIfImplemented(outbox.quote(destination, 0, 0, 0))
            .equals(Optional.of(BigInteger.ZERO));
  }

  /**
   * The bundle limits of a stream that is not connected yet.
   *
   * @param recorded the limits in the source's Outbox, which become permanent when the Outbox opens
   *     the stream
   * @param fitting the recorded limits, lowered as far as the destination's transaction limits
   *     require
   */
  public record Choice(BundleLimits recorded, BundleLimits fitting) {
    /**
     * Returns whether the recorded limits already fit the destination, so that they need not be
     * lowered.
     */
    public boolean fitsAsRecorded() {
      return recorded.equals(fitting);
    }
  }

  /**
   * Returns an error message with a remedy if the contracts cannot be deployed within the given
   * transaction gas limit, or empty if they can.
   */
  public static Optional<String> problem(long transactionGasMax) {
    return transactionGasMax >= TRANSACTION_GAS_MIN
        ? Optional.empty()
        : Optional.of(
            "the chain allows "
                + transactionGasMax
                + " gas in a transaction, and the contracts need "
                + TRANSACTION_GAS_MIN
                + REMEDY);
  }

  /**
   * Checks that every possible bundle from a ledger fits into a transaction on the given chain,
   * unless the stream is already connected. A ledger uses the fixed bundle limits of version 1
   * contracts. Its validator set, and with it the size of its certificates, may grow later. The
   * check therefore assumes {@link #LEDGER_VALIDATORS} validators, or {@code validators} if that is
   * higher.
   */
  public static void requireConnectable(WritableChain destination, RsmId ledger, int validators)
      throws IOException {
    if (!destination.receivesFrom(ledger)) {
      requireVersion1(
          destination.chain(),
          budget(Math.max(validators, LEDGER_VALIDATORS), destination.chain()),
          "the largest bundle of ledger " + ledger);
    }
  }

  /**
   * Returns bundle limits that fit the destination's transactions, or empty if the stream is
   * already connected.
   *
   * @throws IOException if the source cannot record any limits that fit
   */
  public static Optional<Choice> chooseLimits(DeployedChain source, Deployment destination)
      throws IOException {
    if (source.receivesFrom(destination.id())) {
      return Optional.empty();
    }
    SourceLimits limits = limitsTo(source, destination.id());
    return Optional.of(new Choice(limits.bundles(), destination.inbox().fit(limits)));
  }

  /** Returns a source's bundle limits, lowered as far as an EVM destination requires ([OUT-3]). */
  public static BundleLimits fit(SourceLimits source, ChainClient destination) throws IOException {
    DeliveryBudget budget = budget(source.validatorsMax(), destination);
    if (!source.canLowerBundles()) {
      requireVersion1(
          destination,
          budget,
          "the largest bundle of "
              + chainLabel(source.chain())
              + ", whose version 1 Outbox cannot lower its bundle limits,");
      return source.bundles();
    }
    String entry = "the largest entry of " + chainLabel(source.chain());
    requireGas(destination, budget, budget.transactionGasMin(), entry);
    long bytesMax = destination.profile().transactionBytesMax();
    return budget
        .fit(source.bundles(), transactionGasMax(destination, budget))
        .flatMap(limits -> budget.fitBytes(limits, bytesMax))
        .orElseThrow(() -> tooLong(destination, bytesMax, entry));
  }

  /**
   * Returns whether the Outbox is of version 1, which has fixed bundle limits and records none per
   * stream.
   */
  public static boolean hasVersion1Limits(DeployedChain deployment) throws IOException {
    return OutboxReader.lacksLimits(
        String.valueOf(deployment.chain().code(deployment.file().outbox().toHex())));
  }

  /**
   * Returns the bundle limits that the Outbox has recorded for the stream to a remote chain. The
   * Outbox must be newer than version 1.
   */
  public static BundleLimits recordedLimits(DeployedChain deployment, BigInteger remote)
      throws IOException {
    return deployment.read(deployment.outboxReader().limits(remote)).bundles();
  }

  private static void requireVersion1(
      ChainClient destination, DeliveryBudget budget, String subject) throws IOException {
    requireGas(destination, budget, budget.transactionGas(BundleLimits.V1), subject);
    if (!budget.fit(BundleLimits.V1, Long.MAX_VALUE).equals(Optional.of(BundleLimits.V1))) {
      throw new IOException(
          subject
              + (" could block its stream on " + chainLabel(destination.chainId()))
              + (", where storing a set of " + budget.validatorsMax() + " validators")
              + " leaves too little gas for messages: use a smaller validator set");
    }
    long bytesMax = destination.profile().transactionBytesMax();
    if (!budget.fitBytes(BundleLimits.V1, bytesMax).equals(Optional.of(BundleLimits.V1))) {
      throw tooLong(destination, bytesMax, subject);
    }
  }

  private static IOException tooLong(ChainClient destination, long bytesMax, String subject) {
    return new IOException(
        chainLabel(destination.chainId())
            + " allows "
            + bytesMax
            + " bytes in a transaction, and "
            + subject
            + " needs more: raise the chain's limit to 128 KiB, and transaction-bytes-max with it");
  }

  /**
   * Returns the gas budget of a delivery at the costs after the destination's scheduled forks.
   * Bundle limits are permanent, so they must still fit then.
   */
  private static DeliveryBudget budget(int validatorsMax, ChainClient destination)
      throws IOException {
    return new DeliveryBudget(validatorsMax, destination.stateGasAhead());
  }

  /**
   * Returns the most gas that a transaction may use at the budget's costs. The fork that raises the
   * cost of state also lifts Osaka's cap on a transaction's gas, so that cap is then ignored.
   */
  private static long transactionGasMax(ChainClient destination, DeliveryBudget budget)
      throws IOException {
    long allowed = destination.profile().transactionGasMax();
    return allowed == StateGas.EXECUTION_GAS_MAX && budget.costs().isRepriced()
        ? destination.gasMax()
        : allowed;
  }

  private static void requireGas(
      ChainClient destination, DeliveryBudget budget, long needed, String subject)
      throws IOException {
    long allowed = transactionGasMax(destination, budget);
    if (allowed < needed) {
      throw new IOException(
          chainLabel(destination.chainId())
              + " allows "
              + allowed
              + " gas in a transaction, and "
              + subject
              + " needs "
              + needed
              + " with its certificate"
              + REMEDY);
    }
  }
}
