package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.AddressBlock;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of {@code NO_PROXY}: the servers that are reached directly. An entry is {@code *}, a
 * domain that covers its subdomains, an IP address, either of those with a port, or a CIDR block.
 */
record NoProxyList(List<String> entries) {
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([0-9]{1,5})");
  private static final Pattern BLOCK = Pattern.compile("(.+)/([0-9]{1,3})");

  static NoProxyList parse(String text) {
    return new NoProxyList(
        Stream.of(text.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
            .filter(entry -> !entry.isEmpty())
            .toList());
  }

  boolean covers(Origin server) {
    return entries.stream().anyMatch(entry -> covers(entry, server));
  }

  private static boolean covers(String entry, Origin server) {
    Matcher withPort = WITH_PORT.matcher(entry);
    if (withPort.matches()) {
      return Integer.parseInt(withPort.group(2)) == server.port()
          && covers(withPort.group(1), server);
    }
    Matcher block = BLOCK.matcher(entry);
    if (block.matches()) {
      Optional<InetAddress> network = Origin.parseAddress(block.group(1));
      return network.isPresent()
          && server.literal().isPresent()
          && new AddressBlock(network.get(), Integer.parseInt(block.group(2)))
              .contains(server.literal().get());
    }
    Origin named = Origin.of(entry.replaceFirst("^\\*?\\.", ""), server.port(), server.isTls());
    return entry.equals("*")
        || (server.literal().isPresent()
            ? server.literal().equals(named.literal())
            : ("." + server.name()).endsWith("." + named.name()));
  }
}
