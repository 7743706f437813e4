package dev.mallard.api.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Who asks, as far as an address tells: an IPv4 address, or the 64 bits of an IPv6 address that one
 * customer has for himself.
 *
 * @param network first half of the address as IPv6
 * @param host second half, where the first says nothing
 */
public record Client(long network, long host) {
  private static final long MAPPED_IPV4 = 0xffffL << 32;

  /** The client at an address. */
  public static Client of(InetAddress address) {
    return of(address.getAddress());
  }

  /**
   * Behind a proxy on this machine: the last address in {@code X-Forwarded-For}, which the proxy
   * itself has written. From elsewhere nobody is believed. Programs on this machine may lie; web
   * pages can't, because browsers ask first whether they may send this header.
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
