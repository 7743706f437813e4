package dev.mallard.operations.family.model.role;

/**
 * The on-chain facts about the current or proposed holder of a role.
 *
 * @param description a noun phrase, such as "the validators' council"
 * @param lacksFunds whether it cannot pay for a call
 */
public record Nominee(Evidence evidence, String description, boolean lacksFunds) {
  /** Creates a nominee that pays no fees itself. */
  public Nominee(Evidence evidence, String description) {
    this(evidence, description, false);
  }

  /** How far the chain shows that the account can use a role. */
  public enum Evidence {
    /** It has signed, or is a known kind of contract that makes calls. */
    IN_USE,
    /** It has a balance, as a mistyped address has after one payment, but may never have signed. */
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

  /** A guardian needs less evidence, because the administrator can appoint another. */
  public boolean isVerifiedFor(Role role) {
    return evidence == Evidence.IN_USE || (evidence == Evidence.FUNDED && role == Role.GUARDIAN);
  }
}
