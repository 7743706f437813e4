package dev.mallard.operations.family.model;

import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One step of a {@link Plan}, usually a single transaction or transaction group.
 *
 * @param description the step in the imperative, such as "deploy the Outbox"
 * @param cost the usual cost in the family's unit, for work that the chain cannot estimate now: the
 *     microALGO of fees and storage deposits, or the gas at Prague's costs, which the payer
 *     converts to its chain's. Zero stands for the gas of changing a setting
 * @param isDone checks the chain for the step's effect, so that a repeated command skips the step
 * @param sent the exact amount of the chain's currency that the step transfers in addition
 * @param permanentEffects the effects that cannot be undone, which the user sees before confirming
 * @param payment see {@link #paying}; empty if the step is no payment
 * @param label see {@link #labelled}; empty if the chain's state is all that a repeat needs
 * @param isGuarded whether a repeat must check and plan the step again before it sends anything
 */
public record Step(
    String description,
    long cost,
    Check isDone,
    Work work,
    BigInteger sent,
    List<String> permanentEffects,
    String payment,
    String label,
    boolean isGuarded) {
  public Step {
    permanentEffects = List.copyOf(permanentEffects);
  }

  /** Creates a step that transfers no currency. It is guarded if it has permanent effects. */
  public Step(String description, long cost, Check isDone, Work work, List<String> effects) {
    this(description, cost, isDone, work, BigInteger.ZERO, effects, "", "", !effects.isEmpty());
  }

  /** Creates a step that transfers no currency and has no permanent effects. */
  public Step(String description, long cost, Check isDone, Work work) {
    this(description, cost, isDone, work, List.of());
  }

  /** Creates a step whose cost the chain estimates, or that only changes a setting. */
  public Step(String description, Check isDone, Work work) {
    this(description, 0, isDone, work);
  }

  /**
   * Creates a step that is never skipped, and whose cost the chain estimates, or that only changes
   * a setting.
   */
  public Step(String description, Work work) {
    this(description, () -> false, work);
  }

  /** Creates a step without a completion check, so that it is never skipped. */
  public Step(String description, long cost, Work work) {
    this(description, cost, () -> false, work);
  }

  /**
   * Returns this step with another check of whether it is done, and with other transactions to
   * send.
   */
  public Step with(Check check, Work other) {
    return new Step(
        description, cost, check, other, sent, permanentEffects, payment, label, isGuarded);
  }

  /** Returns this step with another description and other permanent effects. */
  public Step shownAs(String text, List<String> effects) {
    return new Step(text, cost, isDone, work, sent, effects, payment, label, !effects.isEmpty());
  }

  /** Returns this step with another usual cost. */
  public Step usually(long usual) {
    return new Step(
        description, usual, isDone, work, sent, permanentEffects, payment, label, isGuarded);
  }

  /** Returns this step with the amount that it transfers in addition to its fees. */
  public Step sending(BigInteger amount) {
    return new Step(
        description, cost, isDone, work, amount, permanentEffects, payment, label, isGuarded);
  }

  public Step sending(long amount) {
    return sending(BigInteger.valueOf(amount));
  }

  /** Returns this step with one more effect that cannot be undone, given as a clause. */
  public Step permanent(String effect) {
    return shownAs(
        description, Stream.concat(permanentEffects.stream(), Stream.of(effect)).toList());
  }

  /**
   * Returns this step with {@link #isGuarded} off despite its permanent effects. A repeated command
   * may then send its recorded transaction again, without first checking and planning the step
   * again.
   */
  public Step unguarded() {
    return new Step(description, cost, isDone, work, sent, permanentEffects, payment, label, false);
  }

  /**
   * Returns this step marked as a payment. Equal payments of one account have the same identity,
   * which lets a later run detect a repeat. The identity is stored, so it must not depend on names,
   * or on how the user has spelled the payment.
   */
  public Step paying(String identity) {
    return new Step(
        description, cost, isDone, work, sent, permanentEffects, identity, label, isGuarded);
  }

  /**
   * Returns this step with a label, by which a repeated command finds its one transaction in the
   * records. Labels are stored, so they must never change. A step that has a label keeps it,
   * because its planner searches the records for that label.
   */
  public Step labelled(String name) {
    String kept = label.isEmpty() ? name : label;
    return new Step(
        description, cost, isDone, work, sent, permanentEffects, payment, kept, isGuarded);
  }

  /** Checks on chain whether a step is complete. */
  @FunctionalInterface
  public interface Check {
    /** Returns whether the step has nothing left to do. */
    boolean holds() throws IOException;
  }

  /** Asks a chain what some work would cost now. */
  @FunctionalInterface
  public interface Cost {
    Cost UNKNOWN = OptionalLong::empty;

    /**
     * Returns the cost in the family's unit; empty if the chain cannot simulate the work yet.
     *
     * @throws Refusal if the work can never run on the chain
     */
    OptionalLong estimate() throws IOException;
  }
}
