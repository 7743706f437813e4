package dev.mallard.cli.setup;

import dev.mallard.config.TomlText;
import java.net.URI;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The RPC endpoints of a validator's own chain, whose reports its node trusts and signs.
 *
 * @param quorum how many of them must agree, or empty to omit that setting
 */
public record OwnRpcs(List<URI> urls, OptionalInt quorum) {
  public OwnRpcs {
    urls = List.copyOf(urls);
  }

  /**
   * Returns the TOML lines for the {@code [chain]} table. {@code urlsKey} is the key under which
   * this kind of chain lists its URLs.
   */
  String toToml(String urlsKey) {
    return urls.stream()
            .map(url -> TomlText.quoted(url.toString()))
            .collect(Collectors.joining(", ", urlsKey + " = [", "]\n"))
        + (quorum.isPresent() ? "rpc-quorum = " + quorum.getAsInt() + "\n" : "");
  }
}
