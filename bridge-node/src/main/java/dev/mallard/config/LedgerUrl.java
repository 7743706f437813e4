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
      URI url = URI.create(Pasted.trim(text));
      String scheme = String.valueOf(url.getScheme());
      return switch (scheme) {
        case "file" -> Optional.of(url).filter(file -> file.getPath() != null);
        case "http", "https" ->
            Optional.of(url)
                .filter(member -> member.getHost() != null && member.getRawPath().length() > 1)
                .map(member -> URI.create(member.toString().replaceFirst("/?(\\?|$)", "/$1")));
        default -> Optional.empty();
      };
    } catch (IllegalArgumentException noUrl) {
      return Optional.empty();
    }
  }
}
