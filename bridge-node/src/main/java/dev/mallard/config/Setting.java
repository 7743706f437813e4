package dev.mallard.config;

import dev.mallard.chain.http.HttpEndpoint;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.apache.tuweni.toml.TomlArray;
import org.apache.tuweni.toml.TomlPosition;
import org.apache.tuweni.toml.TomlTable;

/**
 * The value of one key after all layers, not yet checked.
 *
 * @param value what TOML reads as, or the text of a variable or flag
 * @param origin where it was set, for messages: {@code line 7}, {@code environment
 *     MALLARD_NET_PORT}, {@code --set}
 */
record Setting(Object value, String origin) {
  static final String NOT_SHOWN = "(not shown)";

  /** The value at a path that the table has. */
  static Setting at(TomlTable table, List<String> path) {
    return new Setting(Objects.requireNonNull(table.get(path)), position(table, path));
  }

  static String position(TomlTable table, List<String> path) {
    TomlPosition position = table.inputPositionOf(path);
    return position == null ? "file" : "line " + position.line();
  }

  /** What a message may show of it. */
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

  /** Scheme, host and port of a URL; what follows may be an access key. */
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
