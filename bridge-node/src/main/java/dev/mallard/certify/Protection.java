package dev.mallard.certify;

import dev.mallard.keys.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StakeTable;
import java.util.Locale;

/**
 * The level at which a stream is protected against Byzantine replicas and eavesdroppers. Both sides
 * must use the same level. Every level except {@link #SIGNED} trusts all members of both clusters.
 */
public enum Protection {
  /**
   * All statements are signed and connections are encrypted. Required for chains, and for any
   * cluster that may have Byzantine members.
   */
  SIGNED(0),
  /** Connections are encrypted and authenticate the peer, but no other statements are signed. */
  ENCRYPTED(2),
  /**
   * Like {@code ENCRYPTED}, but without encryption. Only for a network that no third party can
   * reach.
   */
  PLAIN(3);

  /** The value that identifies this level in the handshake. */
  private final int number;

  Protection(int number) {
    this.number = number;
  }

  /** Returns whether replicas sign their statements. */
  public boolean isSigned() {
    return this == SIGNED;
  }

  /**
   * Returns whether connections are encrypted, so that traffic cannot be read or altered in
   * transit.
   */
  public boolean isEncrypted() {
    return this != PLAIN;
  }

  /**
   * Returns the signing domain to announce in the handshake. This level is mixed into the Inbox
   * address, so a peer with another level announces a different domain and is rejected.
   */
  public SigningDomain handshakeDomain(SigningDomain domain) {
    byte[] address = domain.inbox().toBytes();
    address[0] ^= (byte) number;
    return new SigningDomain(domain.chain(), BridgeAddress.of(address));
  }

  /** Returns the name of this level in configuration files. */
  public String configName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Checks that this level suits a validator set.
   *
   * @throws IllegalArgumentException if this level is unsigned and the set may have Byzantine
   *     members; the message gives the remedy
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
