package dev.mallard.config;

import dev.mallard.chain.http.internal.AddressBlock;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The reverse proxies whose {@code X-Forwarded-*} headers the REST server accepts. */
public record TrustedProxies(List<AddressBlock> blocks) {
  /**
   * The most address blocks in the list. It is small because the REST server compares each
   * forwarded address with every block, on its only thread.
   */
  private static final int BLOCKS_MAX = 64;

  private static final String ENTRIES =
      "IP addresses or CIDR blocks such as \"10.0.1.0/24\", but no host names and no /0; or only"
          + " \"none\"";

  /** Tells the user what {@link #parse} accepts. */
  public static final String REMEDY = "write a list of 1 to " + BLOCKS_MAX + ": " + ENTRIES;

  /**
   * Matches an IP address literal, but not the forms that programs read differently, such as 10.1
   * and 010.0.0.1.
   */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "((0|[1-9][0-9]{0,2})\\.){3}(0|[1-9][0-9]{0,2})|\\p{XDigit}*:[\\p{XDigit}:.]+");

  private static final Pattern BLOCK = Pattern.compile("([^/]+)(?:/([1-9][0-9]{0,2}))?");

  /** The default: proxies on the server's own machine. */
  public static final TrustedProxies LOOPBACK = parse(List.of("127.0.0.0/8", "::1")).orElseThrow();

  public TrustedProxies {
    blocks = List.copyOf(blocks);
  }

  static TrustedProxies read(TomlFields fields) {
    List<String> entries =
        fields.list(ConfigKey.API_TRUSTED_PROXIES, BLOCKS_MAX, ENTRIES, Optional::of);
    Optional<TrustedProxies> proxies = parse(entries);
    if (!entries.isEmpty() && proxies.isEmpty()) {
      fields.note(ConfigKey.API_TRUSTED_PROXIES, REMEDY);
    }
    return proxies.orElse(LOOPBACK);
  }

  /** Parses an operator's list, or returns empty if it is invalid. */
  public static Optional<TrustedProxies> parse(List<String> entries) {
    if (entries.equals(List.of("none"))) {
      return Optional.of(new TrustedProxies(List.of()));
    }
    List<AddressBlock> blocks =
        entries.stream().flatMap(entry -> parseBlock(entry).stream()).toList();
    boolean isValid =
        !blocks.isEmpty() && blocks.size() <= BLOCKS_MAX && blocks.size() == entries.size();
    return isValid ? Optional.of(new TrustedProxies(blocks)) : Optional.empty();
  }

  private static Optional<AddressBlock> parseBlock(String text) {
    Matcher block = BLOCK.matcher(text.strip());
    if (!block.matches()) {
      return Optional.empty();
    }
    return parseAddress(block.group(1))
        .flatMap(network -> {
          int bitsMax = Byte.SIZE * network.getAddress().length;
          int bits = block.group(2) == null ? bitsMax : Integer.parseInt(block.group(2));
          return bits <= bitsMax ? Optional.of(new AddressBlock(network, bits)) : Optional.empty();
        });
  }

  /** Parses an IP address without a port or a zone. Never looks up a name. */
  public static Optional<InetAddress> parseAddress(String text) {
    try {
      return Optional.of(text).filter(ADDRESS.asMatchPredicate()).map(InetAddress::ofLiteral);
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** Returns whether the address belongs to a trusted proxy. */
  public boolean contains(InetAddress address) {
    return blocks.stream().anyMatch(block -> block.contains(address));
  }
}
