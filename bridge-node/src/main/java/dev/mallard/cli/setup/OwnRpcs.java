package dev.mallard.cli.setup;

import dev.mallard.config.TomlText;
import java.net.URI;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The RPC endpoints from which a validator signs.
 *
 * @param quorum how many of them must agree, or empty to omit that setting
 */
public record OwnRpcs(List<URI> urls, OptionalInt quorum) {
  public OwnRpcs {
    urls = List.copyOf(urls);
  }

  /** Returns the lines of {@code [chain]}, given the family's key for the URLs. */
  String toToml(String urlsKey) {
    return urls.stream()
            .map(url -> TomlText.quoted(url.toString()))
            .collect(Collectors.joining(", ", urlsKey + " = [", "]\n"))
        + (quorum.isPresent() ? "rpc-quorum = " + quorum.getAsInt() + "\n" : "");
  }
}
