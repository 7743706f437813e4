package dev.mallard.operations.family.chain;

import dev.mallard.chain.TextFile;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.config.input.PastedText;
import dev.mallard.config.input.Urls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The URL of a published chain or ledger file: {@code https://host/a.toml#sha256=HEX}.
 *
 * @param location the URL without its fragment
 * @param fingerprint the fragment, if there is one
 */
public record ChainFileUrl(URI location, Optional<Fingerprint> fingerprint) {
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]+://");
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
  private static final int REDIRECTS_MAX = 3;

  public ChainFileUrl {
    if (!isHttps(location) && !isLoopback(location)) {
      throw new IllegalArgumentException(
          "use https://; plain HTTP is allowed only for localhost and loopback addresses");
    }
  }

  /** Returns whether an argument is meant as a URL rather than a path. */
  public static boolean isUrl(String text) {
    return SCHEME.matcher(PastedText.trim(text)).lookingAt();
  }

  /**
   * Parses and validates a URL, without any network access.
   *
   * @throws IllegalArgumentException if it is invalid; the message does not quote it
   */
  public static ChainFileUrl parse(String text) {
    String[] parts = PastedText.trim(text).split("#", 2);
    return new ChainFileUrl(
        Urls.parse(parts[0], Urls.HTTP),
        parts.length == 1 ? Optional.empty() : Optional.of(Fingerprint.parse(parts[1])));
  }

  /** Returns whether the host is localhost or a literal loopback address. Resolves no name. */
  public static boolean isLoopback(URI url) {
    try {
      return "localhost".equalsIgnoreCase(url.getHost())
          || InetAddress.ofLiteral(url.getHost()).isLoopbackAddress();
    } catch (IllegalArgumentException hostName) {
      return false;
    }
  }

  private static boolean isHttps(URI url) {
    return "https".equals(url.getScheme());
  }

  /** Downloads the file, and returns its bytes only if they have the expected fingerprint. */
  public byte[] download(Fingerprint expected) throws IOException {
    byte[] content;
    try {
      content = get(REDIRECTS_MAX);
    } catch (IOException failure) {
      throw new IOException("cannot download " + this + ": " + failure.getMessage(), failure);
    }
    if (!Fingerprint.of(content).equals(expected)) {
      // The actual fingerprint is not shown, because users would copy it into the next attempt.
      throw new IOException(
          (this + " does not match the fingerprint, and was not used. The file has changed or was")
              + " substituted: ask the chain's administrator for the current fingerprint");
    }
    return content;
  }

  private byte[] get(int redirectsLeft) throws IOException {
    try {
      return new HttpEndpoint(location, RESPONSE_TIMEOUT, TextFile.BYTES_MAX)
          .throttled(RESPONSE_TIMEOUT)
          .getOrThrow("");
    } catch (HttpStatusException response) {
      String target = response.redirectLocation().orElseThrow(() -> response);
      if (redirectsLeft == 0) {
        throw new IOException("more than " + REDIRECTS_MAX + " redirects", response);
      }
      return redirectedTo(target).get(redirectsLeft - 1);
    }
  }

  /** Validates a redirect's target, without any network access. */
  ChainFileUrl redirectedTo(String target) throws IOException {
    URI next;
    try {
      next = parse(location.resolve(target.split("#", 2)[0]).toString()).location();
    } catch (IllegalArgumentException invalid) {
      throw new IOException("it redirects to an address that is not a valid HTTPS URL", invalid);
    }
    if (isHttps(location) && !isHttps(next)) {
      throw new IOException("it redirects from HTTPS to plain HTTP");
    }
    if (isLoopback(next) && !isLoopback(location)) {
      throw new IOException("it redirects to a loopback address");
    }
    return new ChainFileUrl(next, fingerprint);
  }

  /** Returns the URL without its user, password, query and fragment. */
  @Override
  public String toString() {
    String port = location.getPort() < 0 ? "" : ":" + location.getPort();
    return location.getScheme() + "://" + location.getHost() + port + location.getRawPath();
  }
}
