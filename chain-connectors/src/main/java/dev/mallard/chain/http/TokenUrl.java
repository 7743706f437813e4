package dev.mallard.chain.http;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Carries an API token in a URL, as the password of the user {@code token}. The token is then
 * stored and redacted like any other password in a URL.
 */
public final class TokenUrl {
  private static final String PREFIX = "token:";

  private TokenUrl() {}

  /** Returns the URL with the token in place of its user and password. */
  public static URI with(URI url, String token) {
    String bare = url.toString().replace("//" + url.getRawUserInfo() + "@", "//");
    int host = bare.indexOf("//") + 2;
    return URI.create(
        bare.substring(0, host)
            + PREFIX
            + URLEncoder.encode(token, StandardCharsets.UTF_8)
            + "@"
            + bare.substring(host));
  }

  /** Returns the URL's token, if it has a valid one. */
  public static Optional<String> token(URI url) {
    return Optional.ofNullable(url.getUserInfo())
        .filter(info -> info.startsWith(PREFIX))
        .map(info -> info.substring(PREFIX.length()))
        .filter(TokenUrl::isValid);
  }

  /** Returns whether the text is printable ASCII without spaces, as an HTTP header needs it. */
  public static boolean isValid(String token) {
    return token.matches("[!-~]+");
  }
}
