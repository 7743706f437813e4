package dev.mallard.testnet.campaign.chain;

import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.List;
import java.util.Optional;

/**
 * The minimum gas price and gas limit of one chain's transactions. Each rises once, with the first
 * {@code MIN_PRICE} or {@code MIN_GAS} fault, and never falls: a node must adapt, and cannot wait
 * for the fault to end.
 */
public final class Minimums {

  private static final long PRICE = 40_000_000_000L;

  /**
   * The cap on a delivery's raised minimum gas limit. It is below the lowest gas limit that {@link
   * ChainRules} sets, so the minimum never makes a delivery impossible.
   */
  private static final long GAS_MAX = 2_400_000;

  /**
   * The error messages for too low a gas limit: geth's, Besu's, and one whose wording the node does
   * not know.
   */
  private static final List<String> GAS_REFUSALS =
      List.of(
          "intrinsic gas too low", "Intrinsic gas exceeds gas limit", "too little gas for data");

  private final Optional<Fault> priceFault;
  private final Optional<Fault> gasFault;
  private final Timeline time;
  private boolean hasGasRisen;

  /** How a chain enforces its minimum price. The order is that of the fault's variants. */
  private enum Enforcement {
    /** The pool refuses and evicts cheaper transactions, and no RPC method names the minimum. */
    UNANNOUNCED,
    /** The pool refuses a cheaper transaction, and {@code eth_gasPrice} names the minimum. */
    ANNOUNCED,
    /** As {@link #ANNOUNCED}, but the pool accepts the transaction, and no block includes it. */
    SILENT
  }

  Minimums(Schedule schedule, int side, Timeline time) {
    this.priceFault = first(schedule, side, Fault.Part.MIN_PRICE);
    this.gasFault = first(schedule, side, Fault.Part.MIN_GAS);
    this.time = time;
  }

  private static Optional<Fault> first(Schedule schedule, int side, Fault.Part part) {
    return schedule.faults().stream()
        .filter(fault -> fault.part() == part && fault.side() == side)
        .findFirst();
  }

  /** Returns the lowest sum of base fee and tip that a block includes, in wei per gas. */
  public long price() {
    return priceFault.filter(fault -> fault.fromMillis() <= time.now()).isPresent() ? PRICE : 0;
  }

  /** Returns the minimum price as far as {@code eth_gasPrice} reveals it. */
  public long announcedPrice() {
    return is(Enforcement.UNANNOUNCED) ? 0 : price();
  }

  private boolean is(Enforcement enforcement) {
    return priceFault
        .map(fault -> List.of(Enforcement.values()).get(fault.variant(3)))
        .equals(Optional.of(enforcement));
  }

  /** Returns the lowest gas limit that is accepted for a delivery and lets it succeed. */
  public long gas(ModelDelivery delivery, ChainRules rules) {
    long needed = delivery.gasNeeded(rules.gasCostPercent());
    return isGasRaised() ? Math.max(needed, Math.min(GAS_MAX, needed + needed / 4)) : needed;
  }

  private boolean isGasRaised() {
    return hasGasRisen || gasFault.filter(fault -> fault.untilMillis() <= time.now()).isPresent();
  }

  /** Returns the error message for a gas limit below the raised minimum, or else empty. */
  public Optional<String> gasRefusal(ModelDelivery delivery, long gas, ChainRules rules) {
    return gasFault
        .filter(fault -> isGasRaised() && gas < gas(delivery, rules))
        .map(fault -> GAS_REFUSALS.get(fault.variant(GAS_REFUSALS.size())));
  }

  /**
   * Returns why the pool refuses a transaction, or empty if the minimums allow it. The gas minimum
   * rises at the worst moment, with the first transaction after the fault begins. That is either
   * between the transaction's gas estimate and its arrival, or just after the pool has accepted it.
   */
  Optional<String> onOffer(ModelTransaction offered, ChainRules rules) {
    Optional<Fault> rising = gasFault.filter(fault -> fault.fromMillis() <= time.now());
    hasGasRisen |= rising.filter(fault -> fault.variant(2) == 0).isPresent();
    Optional<String> refusal = gasRefusal(offered, rules);
    hasGasRisen |= rising.isPresent();
    return refusal.isEmpty() && !is(Enforcement.SILENT) && !isPaid(offered, rules)
        ? Optional.of("Gas price below configured minimum gas price")
        : refusal;
  }

  /** Returns whether the pool drops a transaction that it accepted before a minimum rose. */
  boolean isEvicted(ModelTransaction pooled, ChainRules rules) {
    return gasRefusal(pooled, rules).isPresent()
        || (is(Enforcement.UNANNOUNCED) && !isPaid(pooled, rules));
  }

  private Optional<String> gasRefusal(ModelTransaction transaction, ChainRules rules) {
    return transaction.delivery().flatMap(it -> gasRefusal(it, transaction.gas(), rules));
  }

  boolean isPaid(ModelTransaction transaction, ChainRules rules) {
    return Math.min(transaction.fee(), rules.baseFee() + transaction.tip()) >= price();
  }
}
