package dev.mallard.chain.internal;

import dev.mallard.chain.spi.ChainSettings;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The setting {@code chain.rpc-quorum}: the number of endpoints that must agree ([OUT-5]). */
public final class QuorumSetting {
  public static final String KEY = "rpc-quorum";

  /** The most endpoints of one chain. It is bounded because each is polled. */
  public static final int URLS_MAX = 8;

  private QuorumSetting() {}

  /**
   * Reads the setting. Records an error and returns 1 if it exceeds the number of URLs, or if an
   * endpoint would count twice.
   *
   * @param urls the value of {@code urlsKey}; empty if it is invalid
   */
  public static int read(ChainSettings settings, String urlsKey, Optional<List<URI>> urls) {
    int quorum = settings.integer(KEY, 1, URLS_MAX, 1);
    if (quorum == 1 || urls.isEmpty()) {
      return 1;
    }
    int listed = urls.get().size();
    if (hasDuplicate(urls.get())) {
      settings.note(
          KEY,
          ("chain." + urlsKey + " lists an endpoint twice,")
              + " so it would count twice towards the quorum: remove the duplicate");
      return 1;
    }
    if (quorum > listed) {
      settings.note(
          KEY, "write at most " + listed + ", the number of chain." + urlsKey + ", or add URLs");
      return 1;
    }
    return quorum;
  }

  /** Returns whether two HTTP(S) URLs name the same endpoint. */
  public static boolean hasDuplicate(List<URI> urls) {
    return urls.stream().map(QuorumSetting::target).distinct().count() < urls.size();
  }

  /**
   * Returns a URL's host, port, path and query in a normal form, without credentials or a trailing
   * slash.
   */
  private static String target(URI url) {
    String path = String.valueOf(url.getRawPath()).replaceAll("/+$", "");
    int defaultPort = "https".equals(url.getScheme()) ? 443 : 80;
    int port = url.getPort() < 0 ? defaultPort : url.getPort();
    return url.getHost().toLowerCase(Locale.ROOT) + ":" + port + path + "?" + url.getRawQuery();
  }
}
