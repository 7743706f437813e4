package dev.mallard.testnet.sim.plan;

/**
 * Thrown if a plan is invalid. The message names the location, the error and the allowed values.
 */
public final class PlanException extends Exception {
  private static final long serialVersionUID = 1L;

  public PlanException(String message) {
    super(message);
  }
}
