package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.net.connection.PeerName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The names of the first few replicas of a list.
 *
 * @param others the number of the remaining replicas
 */
public record PeerNames(List<PeerName> named, int others) {
  public static final PeerNames NONE = new PeerNames(List.of(), 0);

  public PeerNames {
    named = List.copyOf(named);
  }

  /** Returns the names without network addresses. */
  public PeerNames withoutAddresses() {
    return new PeerNames(
        named.stream().map(name -> new PeerName(name.label(), "")).toList(), others);
  }

  @Override
  public String toString() {
    String text = named.stream().map(PeerName::toString).collect(Collectors.joining(", "));
    return others > 0 ? text + " and " + others + " more" : text;
  }
}
