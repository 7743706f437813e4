package dev.mallard.chain.http.internal;

import java.math.BigInteger;
import java.net.InetAddress;

/** A CIDR block of IPv4 or IPv6 addresses. */
public record AddressBlock(InetAddress network, int prefixBits) {
  /** Returns whether the address has the block's IP version and prefix. */
  public boolean contains(InetAddress address) {
    byte[] left = network.getAddress();
    byte[] right = address.getAddress();
    return left.length == right.length
        && new BigInteger(1, left).xor(new BigInteger(1, right)).bitLength()
            <= Byte.SIZE * left.length - prefixBits;
  }
}
