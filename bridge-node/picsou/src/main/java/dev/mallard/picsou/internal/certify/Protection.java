package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StakeTable;
import java.util.Locale;

/**
 * The level at which a stream is protected against Byzantine replicas and eavesdroppers. All nodes
 * of the source and the destination must use the same level. Every level except {@link #SIGNED}
 * trusts all members of both clusters.
 */
public enum Protection {
  /**
   * Attestations and acks are signed, and connections are encrypted. Required for chains, and for
   * any cluster that may have Byzantine members.
   */
  SIGNED(0),
  /**
   * Connections are encrypted and the handshake authenticates the peer, but attestations and acks
   * are not signed.
   */
  ENCRYPTED(2),
  /**
   * The handshake authenticates the peer, but connections are not encrypted, and attestations and
   * acks are not signed. Only for a network that no third party can reach.
   */
  PLAIN(3);

  /** The value that identifies this level in the handshake. */
  private final int number;

  Protection(int number) {
    this.number = number;
  }

  /** Returns whether replicas sign their attestations and acks. */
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
   * Returns the signing domain (chain id and Inbox address) to announce in the handshake. This
   * protection level's number is XORed into the address, so that peers with different levels see
   * mismatched domains and reject each other.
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
