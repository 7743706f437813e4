package dev.mallard.chain.http;

import dev.mallard.chain.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Secret headers, such as {@code X-API-Key}, each for the URLs below one prefix. A line of the file
 * is {@code URL NAME: VALUE}. The file applies to the whole process, which runs a single node or
 * command.
 */
public final class HeadersFile {
  /** The default, which adds no header. */
  public static final HeadersFile NONE = new HeadersFile(List.of());

  private static final Pattern LINE =
      Pattern.compile("(\\S+)\\s+([A-Za-z0-9_.-]+):\\s*([!-~][ -~]*)");

  /** The headers that the transport sets itself. */
  private static final Set<String> RESERVED =
      Set.of(
          "accept-encoding",
          "connection",
          "content-length",
          "content-type",
          "expect",
          "host",
          "proxy-authorization",
          "transfer-encoding",
          "upgrade");

  private static volatile HeadersFile current = NONE;

  private final List<Entry> entries;

  private record Entry(Origin origin, String folder, String name, String value) {}

  private HeadersFile(List<Entry> entries) {
    this.entries = entries;
  }

  /**
   * Reads a file. Empty lines, and those that start with {@code #}, are ignored.
   *
   * @throws IOException if it is invalid; the message never quotes its content
   */
  public static HeadersFile read(Path file) throws IOException {
    if (Files.notExists(file)) {
      // The name is not shown, because it may be the header itself.
      throw new IOException("no such file: give the path of a file with lines URL NAME: VALUE");
    }
    List<String> lines = TextFile.read(file).lines().map(String::strip).toList();
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
        entries.add(parse(lines.get(i), file + ", line " + (i + 1)));
      }
    }
    return new HeadersFile(List.copyOf(entries));
  }

  private static Entry parse(String text, String position) throws IOException {
    Matcher line = LINE.matcher(text);
    if (!line.matches()) {
      throw new IOException(
          position + ": write URL NAME: VALUE in ASCII, as in https://rpc.example X-API-Key: KEY");
    }
    String name = line.group(2).toLowerCase(Locale.ROOT);
    if (RESERVED.contains(name)) {
      throw new IOException(position + ": the header " + name + " cannot be set");
    }
    try {
      URI url = URI.create(line.group(1));
      if (url.getRawUserInfo() == null && url.getRawQuery() == null) {
        return new Entry(Origin.of(url), folder(url), name, line.group(3));
      }
    } catch (IllegalArgumentException invalid) {
      // Its message may quote an access key.
    }
    throw new IOException(
        position + ": start with an http or https URL that has no user, password or query");
  }

  private static String folder(URI url) {
    String path = url.normalize().getRawPath();
    return path.endsWith("/") ? path : path + "/";
  }

  /** Makes this the file for all later requests of the process. */
  public void apply() {
    current = this;
  }

  static HeadersFile current() {
    return current;
  }

  Stream<String> valuesFor(Origin origin) {
    return entries.stream().filter(entry -> entry.origin().isSameAs(origin)).map(Entry::value);
  }

  /** Returns the headers for a URL, by name in lower case. A later line wins. */
  Map<String, String> headersFor(Origin origin, URI url) {
    Map<String, String> headers = new LinkedHashMap<>();
    for (Entry entry : entries) {
      if (entry.origin().isSameAs(origin) && folder(url).startsWith(entry.folder())) {
        headers.put(entry.name(), entry.value());
      }
    }
    return headers;
  }
}
