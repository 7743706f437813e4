package dev.mallard.chain.algorand.internal.algod;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of {@code src/test/resources/algorand/NAME.json.gz}, which {@link RecordedAlgod}
 * writes and replays.
 *
 * @param values what the test learned outside the exchanges, such as an application's id
 */
public record Recording(Map<String, String> values, List<Exchange> exchanges) {
  private static final JsonMapper JSON = new JsonMapper();

  /** The request that selects a response. The path includes the query. */
  public record Request(String step, String method, String path, String bodyHash) {}

  /** A request with algod's response, whose body is in base64. */
  public record Exchange(Request request, int status, String body) {
    public Bytes bytes() {
      return Bytes.fromBase64String(body);
    }
  }

  public Recording {
    values = new TreeMap<>(values);
    exchanges = List.copyOf(exchanges);
  }

  public static Recording load(String name) throws IOException {
    try (InputStream in = Recording.class.getResourceAsStream(resource(name))) {
      if (in == null) {
        throw new FileNotFoundException(resource(name));
      }
      return JSON.readValue(new GZIPInputStream(in), Recording.class);
    }
  }

  /** Returns the bodies of the successful responses to paths that start with the prefix. */
  public List<Bytes> bodies(String pathPrefix) {
    return exchanges.stream()
        .filter(each -> each.status() == 200 && each.request().path().startsWith(pathPrefix))
        .map(Exchange::bytes)
        .toList();
  }

  void save(String name) throws IOException {
    Path file = Path.of("src/test/resources" + resource(name));
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(this));
    }
  }

  private static String resource(String name) {
    return "/algorand/" + name + ".json.gz";
  }
}
