package dev.mallard.testnet.sim.spec;

/** Thrown when a run violates a guarantee. It ends the run. */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String clause;

  /**
   * Creates a violation of a clause.
   *
   * @param clause the clause's tag, such as {@code G-1}
   */
  public Violation(String clause, String message) {
    super("[" + clause + "] " + message);
    this.clause = clause;
  }

  /** Returns the tag of the violated clause. */
  public String clause() {
    return clause;
  }
}
