package dev.mallard.node.provider;

import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.spi.LedgerProvider;
import dev.mallard.config.Plugins;
import dev.mallard.config.input.PastedText;
import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Parses ledger URLs, such as the value of {@code chain.ledger}, and opens their ledgers. The URL's
 * scheme selects the provider.
 */
public final class Ledgers {
  private static final String SCHEMES = "ledger schemes";
  private static final String REMEDY =
      "write an etcd member's address and a prefix for its keys, http://host:2379/mallard/, or the"
          + " absolute path of a file, file:/srv/blocks.log";

  private Ledgers() {}

  /**
   * Parses a ledger URL from user input.
   *
   * @throws IOException if the URL is invalid; the message gives the remedy and omits the URL,
   *     which may hold credentials
   */
  public static URI parse(String text) throws IOException {
    String url = PastedText.trim(text);
    LedgerProvider provider = provider(url.substring(0, Math.max(0, url.indexOf(':'))));
    Optional<URI> parsed;
    try {
      parsed = provider.parse(url);
    } catch (RuntimeException malformed) {
      // The exception is dropped because it may quote the URL, which may hold credentials.
      parsed = Optional.empty();
    }
    if (parsed.isEmpty()) {
      boolean isBuiltIn = provider.getClass().getPackage().equals(Ledgers.class.getPackage());
      throw new IOException(
          isBuiltIn
              ? REMEDY
              : "its plug-in cannot read this URL; percent-encode spaces and other special"
                  + " characters");
    }
    return parsed.get();
  }

  /** Returns a client for the ledger at the URL, without contacting the ledger yet. */
  public static Ledger open(URI url) throws IOException {
    LedgerProvider provider = provider(url.getScheme());
    return provider.hidesCredentials() ? provider.open(url) : new RedactedLedger(provider, url);
  }

  static LedgerProvider provider(String scheme) throws IOException {
    Map<String, LedgerProvider> all =
        Plugins.load(LedgerProvider.class, SCHEMES, LedgerProvider::schemes);
    LedgerProvider provider = all.get(scheme.toLowerCase(Locale.ROOT));
    if (provider == null) {
      throw new IOException(REMEDY + "; " + Plugins.installed(SCHEMES, all.keySet()));
    }
    return provider;
  }
}
