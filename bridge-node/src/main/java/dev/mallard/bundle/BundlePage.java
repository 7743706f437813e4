package dev.mallard.bundle;

import dev.mallard.c3b.stream.CertifiedBundle;
import java.util.List;
import java.util.Locale;

/**
 * Consecutive certified bundles of a stream, as a node serves them to holders. A client cannot
 * trust any of it: the Inbox verifies.
 *
 * @param next what the node says of the bundle after the last one
 */
public record BundlePage(List<CertifiedBundle> bundles, Next next) {
  /** Bundles of a page at the most. */
  public static final int BUNDLES_MAX = 64;

  /** No bundle is added to a page whose entries and signatures have this many bytes. */
  public static final int BYTES_MAX = 64 * 1024;

  /** Why a page ends. */
  public enum Next {
    /** The page is full. */
    MORE,
    /** The node has not seen a certificate of the bundle yet. */
    UNCERTIFIED,
    /** The stream is past the bundle, and the node does not keep it. */
    PRUNED;

    /** Its name in JSON. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public BundlePage {
    bundles = List.copyOf(bundles);
  }
}
