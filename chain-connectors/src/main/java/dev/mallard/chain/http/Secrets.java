package dev.mallard.chain.http;

import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the secrets that a request carries, and masks them in a server's text. */
final class Secrets {
  /** Shorter parts of a path or query, such as {@code v3} or {@code key}, are not access keys. */
  private static final int KEY_CHARS_MIN = 6;

  /** Masking a shorter password would make the text unreadable, and thereby reveal it. */
  private static final int PASSWORD_CHARS_MIN = 3;

  private Secrets() {}

  /** Returns a URL's password, and the parts of its path and query that may be access keys. */
  static Stream<String> of(URI url) {
    String pathAndQuery = url.getRawPath() + "?" + Objects.toString(url.getRawQuery(), "");
    Stream<String> keys =
        Stream.of(pathAndQuery.split("[/?&=]", -1))
            .filter(part -> part.length() >= KEY_CHARS_MIN)
            .flatMap(part -> Stream.of(part, URLDecoder.decode(part, StandardCharsets.UTF_8)));
    return Stream.concat(keys, Stream.ofNullable(url.getUserInfo()).flatMap(Secrets::ofLogin));
  }

  /** Returns the secrets in {@code user:password}. Without a password, the user is the key. */
  static Stream<String> ofLogin(String login) {
    String password = login.substring(login.indexOf(':') + 1);
    return Stream.concat(
        Stream.of(password.isEmpty() ? login.replace(":", "") : password),
        ofHeader(HttpEndpoint.basic(login)));
  }

  /** Returns a header's value, and its part after a scheme such as {@code Bearer}. */
  static Stream<String> ofHeader(String value) {
    return Stream.of(value, value.substring(value.indexOf(' ') + 1));
  }

  /** Replaces each secret with an ellipsis, also where it is escaped for a URL or for JSON. */
  static String mask(String text, Stream<String> secrets) {
    List<String> longestFirst =
        secrets
            .filter(secret -> secret.length() >= PASSWORD_CHARS_MIN)
            .flatMap(Secrets::spellings)
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    String masked = text;
    for (String secret : longestFirst) {
      masked = masked.replace(secret, "…");
    }
    return masked;
  }

  private static Stream<String> spellings(String secret) {
    String inJson = secret.replace("\\", "\\\\").replace("\"", "\\\"");
    return Stream.of(
        secret,
        URLEncoder.encode(secret, StandardCharsets.UTF_8),
        inJson,
        inJson.replace("/", "\\/"));
  }
}
