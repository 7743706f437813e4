package dev.mallard.chain.evm;

import java.util.Locale;

/**
 * The newest hard fork whose opcodes a chain executes. The constants are ordered from oldest to
 * newest.
 */
public enum EvmVersion {
  /** Istanbul, which added {@code CHAINID}. It also covers Berlin, which added no opcode. */
  ISTANBUL,
  /** London, which added {@code BASEFEE}. It also covers Paris, which added no opcode. */
  LONDON,
  /** Shanghai, which added {@code PUSH0}. */
  SHANGHAI,
  /**
   * Cancun, which added {@code MCOPY} and transient storage. It also stands for all later hard
   * forks, such as Prague, Osaka and Amsterdam.
   */
  CANCUN;

  /** Returns the lower-case name that configuration files and flags use. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
