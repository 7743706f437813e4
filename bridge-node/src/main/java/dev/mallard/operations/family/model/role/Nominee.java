package dev.mallard.operations.family.model.role;

/**
 * The on-chain facts about the current or proposed holder of a role.
 *
 * @param description a noun phrase, such as "the validators' council"
 * @param lacksFunds whether it cannot pay for a call
 */
public record Nominee(Evidence evidence, String description, boolean lacksFunds) {
  /**
   * Creates the facts about an account that pays no transaction fees itself, and so never lacks
   * funds.
   */
  public Nominee(Evidence evidence, String description) {
    this(evidence, description, false);
  }

  /** How far the chain shows that the account can use a role. */
  public enum Evidence {
    /** It has signed, or is a known kind of contract that makes calls. */
    IN_USE,
    /**
     * The account has a balance, but may never have signed. A mistyped address looks the same after
     * one payment.
     */
    FUNDED,
    /** Nothing shows that it can make a call. */
    NONE,
    /** It can never use a role. */
    UNABLE
  }

  /** Returns the description as a clause about an address on a chain. */
  public String describe(String address, String chain) {
    return address + " on " + chain + " is " + description;
  }

  /**
   * Returns whether the chain shows well enough that the account can use the role. A balance
   * suffices for a guardian, because the administrator can appoint another guardian.
   */
  public boolean isVerifiedFor(Role role) {
    return evidence == Evidence.IN_USE || (evidence == Evidence.FUNDED && role == Role.GUARDIAN);
  }
}
