package dev.mallard.config;

import dev.mallard.chain.http.HeadersFile;
import dev.mallard.chain.http.ProxySetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The {@code [http]} table: settings for all HTTP requests that a node sends. */
public record HttpSettings(Optional<ProxySetting> proxy, Optional<HeadersFile> headers) {
  public static final HttpSettings NONE = new HttpSettings(Optional.empty(), Optional.empty());

  static HttpSettings read(TomlFields fields, Map<String, String> environment) {
    return new HttpSettings(
        fields.parsedIfAny(
            ConfigKey.HTTP_PROXY, "name a proxy", text -> ProxySetting.parse(text, environment)),
        fields.has(ConfigKey.HTTP_HEADERS_FILE) ? headers(fields) : Optional.empty());
  }

  private static Optional<HeadersFile> headers(TomlFields fields) {
    Optional<Path> file = fields.file(ConfigKey.HTTP_HEADERS_FILE, "a file with HTTP headers");
    try {
      return file.isPresent() ? Optional.of(HeadersFile.read(file.get())) : Optional.empty();
    } catch (IOException invalid) {
      fields.note(ConfigKey.HTTP_HEADERS_FILE, String.valueOf(invalid.getMessage()));
      return Optional.empty();
    }
  }

  /** Applies the settings that are present to the whole process. */
  public void apply() {
    proxy.ifPresent(ProxySetting::apply);
    headers.ifPresent(HeadersFile::apply);
  }
}
