package dev.mallard.config;

import java.net.URI;
import java.util.Optional;

/** How people write where a chain without contracts keeps its blocks. */
public final class LedgerUrl {
  /** What to write. */
  public static final String REMEDY =
      "write an etcd member's address and a prefix for its keys, http://host:2379/mallard/, or the absolute path of a"
          + " file, file:/srv/blocks.log";

  private LedgerUrl() {}

  /** Reads it; a prefix ends with a slash whether it was written or not. */
  public static Optional<URI> parse(String text) {
    try {
      String trimmed = Pasted.trim(text);
      if (trimmed.startsWith("file:")) {
        return Optional.of(URI.create(trimmed))
            .filter(file -> file.getPath() != null && !file.getPath().isEmpty());
      }
      return Optional.of(Urls.parse(trimmed, Urls.HTTP))
          .filter(member -> member.getRawPath().length() > 1)
          .map(member -> URI.create(member.toString().replaceFirst("/?(\\?|$)", "/$1")));
    } catch (IllegalArgumentException noUrl) {
      return Optional.empty();
    }
  }

  /** Only the path of a file URL counts: {@code file://srv/blocks.log} is {@code /blocks.log}. */
  public static Optional<String> warning(URI url) {
    boolean isOnlyPath =
        url.getRawQuery() == null
            && url.getRawFragment() == null
            && (url.getRawAuthority() == null || url.getRawAuthority().equals("localhost"));
    return isOnlyPath || !"file".equals(url.getScheme())
        ? Optional.empty()
        : Optional.of(
            "the host, query and fragment of a file URL are ignored, so the ledger is the local file "
                + url.getPath());
  }
}
