package dev.mallard.api.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;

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
    return of(address.getAddress());
  }

  /**
   * Returns the client that sent a request, which is normally the connection's {@code peer}. A
   * loopback peer is trusted as a proxy: the client is then the last address in {@code
   * X-Forwarded-For}, which the proxy appended, if that address is present and valid. Local
   * programs can forge the header. Web pages of other origins cannot, because the server's response
   * to a CORS preflight does not allow it.
   */
  public static Client of(InetAddress peer, HttpHeaders headers) {
    List<String> forwarded = headers.getAll("X-Forwarded-For");
    if (!peer.isLoopbackAddress() || forwarded.isEmpty()) {
      return of(peer);
    }
    String all = forwarded.getLast();
    byte[] last =
        NetUtil.createByteArrayFromIpAddressString(all.substring(all.lastIndexOf(',') + 1).strip());
    return last == null ? of(peer) : of(last);
  }

  private static Client of(byte[] address) {
    ByteBuffer bytes = ByteBuffer.wrap(address);
    if (bytes.remaining() == Integer.BYTES) {
      return new Client(0, MAPPED_IPV4 | Integer.toUnsignedLong(bytes.getInt()));
    }
    long network = bytes.getLong();
    return new Client(network, network == 0 ? bytes.getLong() : 0);
  }
}
