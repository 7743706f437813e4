package dev.mallard.operations.family;

/** On whose behalf a chain is opened. */
public enum Access {
  /** For a command. Opening fails if the chain is unreachable, or its contracts are too new. */
  COMMAND,
  /**
   * For REST clients ([G-4]). Opening sends no request, and the client has its own tight bounds.
   */
  THIRD_PARTIES
}
