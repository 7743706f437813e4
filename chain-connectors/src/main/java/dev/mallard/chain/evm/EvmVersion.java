package dev.mallard.chain.evm;

import java.util.Locale;

/** The newest hard fork whose opcodes a chain executes, oldest first. */
public enum EvmVersion {
  /** Has {@code CHAINID}. Berlin added no opcode. */
  ISTANBUL,
  /** Has {@code BASEFEE}. Paris added no opcode. */
  LONDON,
  /** Has {@code PUSH0}. */
  SHANGHAI,
  /** Has {@code MCOPY} and transient storage. Prague added no opcode. */
  CANCUN;

  /** As files and flags spell it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
