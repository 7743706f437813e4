package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.DeliveryBudget;
import dev.mallard.chain.evm.BundleLimitsReader;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Refuses, before anything is spent, a chain whose transactions are too small for the contracts or
 * for a stream's bundles ([OUT-3]).
 */
public final class ChainCapacity {
  /**
   * The least transaction gas limit of a usable chain. Deploying the TokenBridge needs the most;
   * the largest entry with a certificate of 100 validators needs less.
   */
  public static final long TRANSACTION_GAS_MIN = 6_000_000;

  private static final int LEDGER_VALIDATORS = 100;

  private static final String REMEDY =
      ": raise the chain's block gas limit or its RPC's gas cap, or correct transaction-gas-max";

  private ChainCapacity() {}

  /**
   * The bundle limits of a stream that is not connected yet.
   *
   * @param recorded the limits that connecting it now would fix
   * @param fitting the same, lowered if its destination needs that
   */
  public record Choice(BundleLimits recorded, BundleLimits fitting) {
    /** Whether nothing needs to be lowered. */
    public boolean isRecorded() {
      return recorded.equals(fitting);
    }
  }

  /**
   * Why the contracts cannot be deployed within this gas limit, with the remedy; empty if they can.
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
   * Throws, with the remedy, if a bundle could block the stream in either direction. A stream that
   * is already connected passes: its limits are fixed.
   */
  public static void requireConnectable(ChainEnd left, ChainEnd right) throws IOException {
    var _ = choose(left, right.chain());
    var _ = choose(right, left.chain());
  }

  /**
   * The same for the stream from a ledger, which has the limits of version 1 and no registry that
   * caps its validator set: it may grow to {@link #LEDGER_VALIDATORS}, or keep a larger size.
   */
  public static void requireConnectable(ChainEnd here, RsmId ledger, int validators)
      throws IOException {
    if (!isConnected(here, BigInteger.valueOf(ledger.value()))) {
      requireVersion1(
          here.chain(),
          new DeliveryBudget(Math.max(validators, LEDGER_VALIDATORS)),
          "the largest bundle of ledger " + ledger);
    }
  }

  /**
   * Empty if the stream is already connected; throws if its source cannot record limits that fit.
   */
  public static Optional<Choice> choose(DeployedChain source, ChainClient destination)
      throws IOException {
    BigInteger remote = BigInteger.valueOf(destination.chainId());
    if (isConnected(source, remote)) {
      return Optional.empty();
    }
    DeliveryBudget budget =
        new DeliveryBudget(ask(source.registry().validatorsMax()).intValueExact());
    if (hasVersion1Limits(source)) {
      requireVersion1(
          destination,
          budget,
          "the largest bundle of chain "
              + source.id()
              + ", whose version 1 Outbox cannot lower its bundle limits,");
      return Optional.of(new Choice(BundleLimits.V1, BundleLimits.V1));
    }
    require(destination, budget.transactionGasMin(), "the largest entry of chain " + source.id());
    BundleLimits recorded = recorded(source, remote);
    long bytesMax = destination.profile().transactionBytesMax();
    BundleLimits fitting =
        budget
            .fit(recorded, destination.profile().transactionGasMax())
            .flatMap(limits -> budget.fitBytes(limits, bytesMax))
            .orElseThrow(
                () -> tooLong(destination, bytesMax, "the largest entry of chain " + source.id()));
    return Optional.of(new Choice(recorded, fitting));
  }

  /** Whether the Outbox predates recorded limits. */
  public static boolean hasVersion1Limits(DeployedChain on) throws IOException {
    return BundleLimitsReader.isVersion1(
        String.valueOf(on.chain().code(on.file().outbox().toHex())));
  }

  /** The limits that an Outbox, later than version 1, has for a stream. */
  public static BundleLimits recorded(DeployedChain on, BigInteger remote) throws IOException {
    var limits = ask(on.outbox().limits(remote));
    return new BundleLimits(
        limits.component2().intValueExact(),
        limits.component3().intValueExact(),
        limits.component1().longValueExact());
  }

  private static void requireVersion1(ChainClient destination, DeliveryBudget budget, String what)
      throws IOException {
    require(destination, budget.transactionGas(BundleLimits.V1), what);
    long bytesMax = destination.profile().transactionBytesMax();
    if (!budget.fitBytes(BundleLimits.V1, bytesMax).equals(Optional.of(BundleLimits.V1))) {
      throw tooLong(destination, bytesMax, what);
    }
  }

  private static IOException tooLong(ChainClient destination, long bytesMax, String what) {
    return new IOException(
        "chain "
            + destination.chainId()
            + " allows "
            + bytesMax
            + " bytes in a transaction, and "
            + what
            + " needs more: raise the chain's limit to 128 KiB, and transaction-bytes-max with it");
  }

  /** Adding a source to the Inbox also connects the Outbox's stream to that chain. */
  public static boolean isConnected(DeployedChain on, BigInteger remote) throws IOException {
    return ask(on.inbox().stream(remote)).component3().signum() > 0;
  }

  private static void require(ChainClient destination, long needed, String what)
      throws IOException {
    long allowed = destination.profile().transactionGasMax();
    if (allowed < needed) {
      throw new IOException(
          "chain "
              + destination.chainId()
              + " allows "
              + allowed
              + " gas in a transaction, and "
              + what
              + " needs "
              + needed
              + " with its certificate"
              + REMEDY);
    }
  }
}
