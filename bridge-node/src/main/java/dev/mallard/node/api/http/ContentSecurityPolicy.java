package dev.mallard.node.api.http;

import dev.mallard.config.MobileWallet;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the web UI's Content-Security-Policy header. It lets the page contact only this node, the
 * given RPC endpoints, and the hosts of the mobile wallets that the operator allows.
 */
final class ContentSecurityPolicy {
  private ContentSecurityPolicy() {}

  static String of(List<URI> rpcs, List<MobileWallet> wallets) {
    Stream<String> origins =
        rpcs.stream().filter(rpc -> rpc.getHost() != null).map(ContentSecurityPolicy::origin);
    String sounds =
        sources(
            wallets.stream()
                .filter(wallet -> wallet.relay().isEmpty())
                .map(ContentSecurityPolicy::sound));
    return "default-src 'self'; connect-src 'self'"
        + sources(Stream.concat(origins, wallets.stream().map(ContentSecurityPolicy::hosts)))
        // The Pera wallet's QR code fetches its logo from a data: URL.
        + (wallets.isEmpty() ? "" : " data:")
        + "; img-src 'self' data:; style-src 'self'"
        // The wallet vendors' dialogs create style elements, so inline styles are allowed. They
        // also show text from the vendors' servers unescaped, so forms and base URLs are
        // restricted.
        + (wallets.isEmpty() ? "" : " 'unsafe-inline'; form-action 'self'; base-uri 'none'")
        + (sounds.isEmpty() ? "" : "; media-src" + sounds)
        + "; frame-ancestors 'none'";
  }

  private static String sources(Stream<String> sources) {
    return sources.distinct().map(source -> " " + source).collect(Collectors.joining());
  }

  private static String origin(URI url) {
    return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
  }

  /**
   * Returns the hosts that the page may contact for a wallet. Unless a relay server is configured,
   * the vendor's library fetches a list of relays and picks one at random, so a wildcard is needed.
   */
  private static String hosts(MobileWallet wallet) {
    if (wallet.relay().isPresent()) {
      return origin(wallet.relay().get()).replaceFirst("^http", "ws");
    }
    return switch (wallet.vendor()) {
      case PERA -> "https://wc.perawallet.app wss://*.perawallet.app";
      case DEFLY -> "https://static.defly.app wss://*.defly.app";
    };
  }

  /** Returns the file that a vendor's library plays on iOS while the user pairs in the wallet. */
  private static String sound(MobileWallet wallet) {
    return switch (wallet.vendor()) {
      case PERA -> "https://s3.amazonaws.com/wc.perawallet.app/audio.mp3";
      case DEFLY -> "https://defly-walletconnect.s3.eu-central-1.amazonaws.com/audio.mp3";
    };
  }
}
