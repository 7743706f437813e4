package dev.mallard.bridge.family.model;

/** The severity of a finding, from the least to the most severe. */
public enum Severity {
  /** The compared values match. */
  OK,
  /** The bridge may work, but has a weakness that holders should know about. */
  WARNING,
  /** Messages cannot pass until {@code mallard connect} has finished. */
  INCOMPLETE,
  /** The two chains disagree, or a chain file disagrees with its chain. */
  ERROR
}
