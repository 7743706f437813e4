package dev.mallard.certify;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StakeTable;
import java.util.Locale;

/**
 * How a stream is guarded against those who lie and those who listen. Both sides must have the same
 * one; all but {@link #SIGNED} trust every member of both clusters.
 */
public enum Protection {
  /** Everything is signed, and connections are encrypted: for chains, and for all who may lie. */
  SIGNED(0),
  /** Connections are encrypted, and show who is there; nothing else is signed. */
  ENCRYPTED(2),
  /** The same without encryption, for a network that nobody else can reach. */
  PLAIN(3);

  /** What nodes know it by. */
  private final int number;

  Protection(int number) {
    this.number = number;
  }

  /** Whether what replicas state is signed. */
  public boolean isSigned() {
    return this == SIGNED;
  }

  /** Whether nobody on the way can read or change anything. */
  public boolean isEncrypted() {
    return this != PLAIN;
  }

  /**
   * A domain as nodes tell it each other first: who is guarded otherwise names another one, and is
   * turned away.
   */
  public SigningDomain named(SigningDomain domain) {
    byte[] address = domain.inbox().toBytes();
    address[0] ^= (byte) number;
    return new SigningDomain(domain.chain(), BridgeAddress.of(address));
  }

  /** As a configuration writes it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Refuses to trust a cluster whose members may lie.
   *
   * @throws IllegalArgumentException saying what to do
   */
  public void requireFor(StakeTable table) {
    if (!isSigned() && !table.faultModel().r().isZero()) {
      throw new IllegalArgumentException(
          "protection "
              + this
              + " trusts every member, and "
              + table
              + " may have Byzantine members with a stake of "
              + table.faultModel().r()
              + ": use "
              + SIGNED);
    }
  }
}
