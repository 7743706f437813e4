package dev.mallard.picsou.internal.net.connection;

/**
 * A replica's name for display, such as {@code 31338/2 (10.0.0.7:7001)}.
 *
 * @param address the network address, which only operators may see; empty to show none
 */
public record PeerName(String label, String address) {
  @Override
  public String toString() {
    return address.isEmpty() ? label : label + " (" + address + ")";
  }
}
