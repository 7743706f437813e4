package dev.mallard.testnet.sim.plan;

/**
 * Thrown if the JSON of a {@link SimPlan} is malformed or describes an invalid run. The message
 * gives the error and, where known, the line number or the allowed values.
 */
public final class PlanException extends Exception {
  private static final long serialVersionUID = 1L;

  public PlanException(String message) {
    super(message);
  }
}
