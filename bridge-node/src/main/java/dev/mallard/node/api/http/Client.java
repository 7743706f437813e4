package dev.mallard.node.api.http;

import java.net.InetAddress;
import java.nio.ByteBuffer;

/**
 * A client's identity for resource limits: an IPv4 address, or the /64 prefix of an IPv6 address,
 * which typically belongs to one customer.
 *
 * @param network the upper 64 bits of the address in IPv6 form
 * @param host the lower 64 bits if {@code network} is zero, as it is for IPv4; otherwise zero
 */
public record Client(long network, long host) {
  private static final long MAPPED_IPV4 = 0xffffL << 32;

  /**
   * Returns the identity under which an IP address is rate-limited: the address itself for IPv4, or
   * its /64 prefix for IPv6.
   */
  public static Client of(InetAddress address) {
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    if (bytes.remaining() == Integer.BYTES) {
      return new Client(0, MAPPED_IPV4 | Integer.toUnsignedLong(bytes.getInt()));
    }
    long network = bytes.getLong();
    return new Client(network, network == 0 ? bytes.getLong() : 0);
  }
}
