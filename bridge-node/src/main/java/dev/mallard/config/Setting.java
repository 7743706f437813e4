package dev.mallard.config;

import dev.mallard.chain.http.HttpEndpoint;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.tomlj.TomlArray;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;

/**
 * The unvalidated value of one configuration key, after the file, environment and flags are merged.
 *
 * @param value the parsed TOML value, or the text of an environment variable or flag
 * @param origin where the value was set, for error messages, such as {@code line 7}, {@code
 *     environment MALLARD_NET_PORT} or {@code --set}
 */
record Setting(Object value, String origin) {
  static final String NOT_SHOWN = "(not shown)";

  /** Returns the setting at the given path, which must exist in the table. */
  static Setting at(TomlTable table, List<String> path) {
    return new Setting(Objects.requireNonNull(table.get(path)), position(table, path));
  }

  static String position(TomlTable table, List<String> path) {
    TomlPosition position = table.inputPositionOf(path);
    return position == null ? "file" : "line " + position.line();
  }

  /** Formats the value for an error message, redacted as {@code echo} requires. */
  String shown(ConfigKey.Echo echo) {
    return switch (echo) {
      case NEVER -> NOT_SHOWN;
      case WITHOUT_CREDENTIALS -> withoutCredentials();
      case WITHOUT_URLS ->
          value.toString().matches("(?s).*[@/].*") ? withoutCredentials() : shownInFull();
      case FULL -> shownInFull();
    };
  }

  private String shownInFull() {
    return switch (value) {
      case String text -> '"' + text + '"';
      case TomlTable ignored -> "a table";
      case TomlArray array -> "a list of " + array.size();
      default -> value.toString();
    };
  }

  private String withoutCredentials() {
    return value instanceof String text ? withoutCredentials(text) : shownInFull();
  }

  /**
   * Returns a URL's scheme, host and port in quotes, or a placeholder if the text is not a URL. The
   * rest of a URL may hold an access key.
   */
  static String withoutCredentials(String url) {
    try {
      URI parsed = URI.create(url);
      if (parsed.getHost() == null || parsed.getScheme() == null) {
        return NOT_SHOWN;
      }
      return '"' + HttpEndpoint.name(parsed) + '"';
    } catch (IllegalArgumentException noUrl) {
      return NOT_SHOWN;
    }
  }
}
