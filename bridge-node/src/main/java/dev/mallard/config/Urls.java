package dev.mallard.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads URLs that people wrote. No error repeats one: it may hold a password or an access key. */
public final class Urls {
  /** The schemes of JSON-RPC and REST. */
  public static final Set<String> HTTP = Set.of("http", "https");

  private static final int CHARS_MAX = 2048;
  private static final int PORT_MAX = 65_535;

  /** No path, or the one under which every Avalanche node serves a chain. */
  private static final Pattern PUBLIC_PATH = Pattern.compile("/?|/ext/bc/\\w+/rpc");

  private Urls() {}

  /**
   * A URL with a host and one of these schemes, which it returns in lower case.
   *
   * @throws IllegalArgumentException with the cause
   */
  public static URI parse(String text, Set<String> schemes) {
    String trimmed = Pasted.trim(text);
    int end = trimmed.indexOf("://");
    String scheme = trimmed.substring(0, Math.max(0, end)).toLowerCase(Locale.ROOT);
    require(
        schemes.contains(scheme),
        "it does not begin with " + String.join(":// or ", new TreeSet<>(schemes)) + "://");
    require(trimmed.length() <= CHARS_MAX, "it is longer than " + CHARS_MAX + " characters");
    try {
      URI url = new URI(scheme + trimmed.substring(end));
      require(url.getRawFragment() == null, "it has a #; in a password write %23");
      require(
          url.getHost() != null,
          "its host or port cannot be read; a host name has no _, and a password has %40 for @ and %2F for /");
      require(url.getPort() <= PORT_MAX, "its port is above " + PORT_MAX);
      return url;
    } catch (URISyntaxException malformed) {
      // Without its cause, which quotes the URL.
      throw new IllegalArgumentException(
          "it is malformed at character "
              + (malformed.getIndex() + 1)
              + "; percent-encode spaces and the like");
    }
  }

  /** The URL without what may be secret: user, password, query and path. */
  public static URI withoutSecrets(URI url) {
    String path = String.valueOf(url.getRawPath());
    return URI.create(
        url.getScheme()
            + "://"
            + url.getHost()
            + (url.getPort() < 0 ? "" : ":" + url.getPort())
            + (PUBLIC_PATH.matcher(path).matches() ? path : ""));
  }

  private static void require(boolean holds, String cause) {
    if (!holds) {
      throw new IllegalArgumentException(cause);
    }
  }
}
