package dev.mallard.config.input;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Parses and redacts user-supplied URLs. Error messages never quote a URL, because it may hold a
 * password or an access key.
 */
public final class Urls {
  /** The URL schemes accepted for JSON-RPC and REST. */
  public static final Set<String> HTTP = Set.of("http", "https");

  private static final int CHARS_MAX = 2048;
  private static final int PORT_MAX = 65_535;

  /**
   * Matches paths that hold no secret: the root, or the standard path at which Avalanche nodes
   * serve a chain.
   */
  private static final Pattern PUBLIC_PATH = Pattern.compile("/?|/ext/bc/\\w+/rpc");

  private Urls() {}

  /**
   * Parses a URL that has a host and one of the given schemes, and converts the scheme to lower
   * case.
   *
   * @throws IllegalArgumentException if the URL is invalid; the message gives the reason
   */
  public static URI parse(String text, Set<String> schemes) {
    String trimmed = PastedText.trim(text);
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
          "its host or port is invalid; a host name must not contain _, and in a password write %40"
              + " for @ and %2F for /");
      require(url.getPort() <= PORT_MAX, "its port is above " + PORT_MAX);
      return url;
    } catch (URISyntaxException malformed) {
      // The cause is omitted because its message quotes the URL.
      throw new IllegalArgumentException(
          "it is malformed at character "
              + (malformed.getIndex() + 1)
              + "; percent-encode spaces and other special characters");
    }
  }

  /**
   * Returns the URL without the parts that may be secret: user, password, query and any path that
   * is not known to be public.
   */
  public static URI withoutSecrets(URI url) {
    String path = String.valueOf(url.getRawPath());
    return URI.create(
        url.getScheme()
            + "://"
            + url.getHost()
            + (url.getPort() < 0 ? "" : ":" + url.getPort())
            + (PUBLIC_PATH.matcher(path).matches() ? path : ""));
  }

  private static void require(boolean condition, String cause) {
    if (!condition) {
      throw new IllegalArgumentException(cause);
    }
  }

  /** Masks the user and password of each URL among the arguments, wherever a text quotes them. */
  public static String maskLogins(String text, String... arguments) {
    String masked = text;
    for (String argument : arguments) {
      int start = argument.indexOf("://");
      int end = argument.lastIndexOf('@');
      if (start >= 0 && end > start) {
        masked = masked.replace(argument.substring(start, end + 1), "://…@");
      }
    }
    return masked;
  }
}
