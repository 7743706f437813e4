package dev.mallard.picsou.internal.bundle;

import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import java.util.List;
import java.util.Locale;

/**
 * Consecutive certified bundles of a stream, as a node serves them to token holders. A client must
 * not trust the content; the Inbox verifies it.
 *
 * @param next the status, according to the node, of the bundle that follows the page
 */
public record BundlePage(List<CertifiedBundle> bundles, Next next) {
  /** The maximum number of bundles in a page. */
  public static final int BUNDLES_MAX = 64;

  /**
   * A page is full once the entries and signatures of its bundles reach this many bytes. Its last
   * bundle may take it over the limit.
   */
  public static final int BYTES_MAX = 64 * 1024;

  /** Why a page ends. */
  public enum Next {
    /** The page is full. */
    MORE,
    /** The node has not yet seen a certificate for the next bundle. */
    UNCERTIFIED,
    /** The bundle after this page has already been certified, but the node does not store it. */
    PRUNED;

    /** Returns this value's name in JSON. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public BundlePage {
    bundles = List.copyOf(bundles);
  }
}
