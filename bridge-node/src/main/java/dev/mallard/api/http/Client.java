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

  /** Returns the client that an address belongs to. */
  public static Client of(InetAddress address) {
    return of(address.getAddress());
  }

  /**
   * Returns the client that sent a request. If the peer is a loopback address, it is trusted as a
   * proxy, and the client is the last address in {@code X-Forwarded-For}, which the proxy itself
   * appended. The header is ignored for other peers. Local programs can forge it, but web pages
   * cannot, because browsers require a CORS preflight for this header.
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
