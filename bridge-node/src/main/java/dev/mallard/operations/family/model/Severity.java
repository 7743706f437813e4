package dev.mallard.operations.family.model;

/** The severity of a finding, from the least to the most severe. */
public enum Severity {
  /** The check has passed. */
  OK,
  /** The check waits for a later step of the set-up. Only {@code validator setup} reports this. */
  PENDING,
  /** The bridge may work, but has a weakness, or something could not be checked. */
  WARNING,
  /** An audit could not decide the check, and so does not pass. */
  UNVERIFIED,
  /** Messages cannot pass until {@code mallard connect} has finished. */
  INCOMPLETE,
  /** A quote refuses the request, unless the sender accepts the finding's code. */
  RISK,
  /** Something is wrong: for example, two chains disagree, or a file disagrees with its chain. */
  ERROR
}
