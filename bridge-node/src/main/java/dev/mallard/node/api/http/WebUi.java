package dev.mallard.node.api.http;

import dev.mallard.chain.PayloadHash;
import dev.mallard.config.MobileWallet;
import dev.mallard.node.api.json.Json;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.tuweni.bytes.Bytes;

/**
 * The web UI that the node serves at {@code /}. All files of a class path folder are read once and
 * kept as prepared responses. If {@code NAME.gz} exists, clients that accept gzip get it in place
 * of {@code NAME}.
 */
public final class WebUi {
  /** The class path folder in which the build puts the web UI. */
  public static final String FOLDER = "dev/mallard/page/";

  private static final String INDEX = "index.html";
  private static final String WALLETS = "wallets.json";
  private static final String GZIP_SUFFIX = ".gz";

  /**
   * The HTTP headers sent with every file of the web UI, beside its content security policy. They
   * stop a site that opened the UI from later replacing it with another page.
   */
  private static final Map<String, String> HEADERS =
      Map.of(
          "Cross-Origin-Opener-Policy", "same-origin-allow-popups",
          "X-Content-Type-Options", "nosniff",
          "Referrer-Policy", "no-referrer",
          "Cache-Control", "no-cache",
          "Vary", "Accept-Encoding");

  private static final Map<String, String> MEDIA_TYPES =
      Map.ofEntries(
          Map.entry("html", "text/html; charset=utf-8"),
          Map.entry("js", "text/javascript; charset=utf-8"),
          Map.entry("css", "text/css; charset=utf-8"),
          Map.entry("json", "application/json"),
          Map.entry("webmanifest", "application/manifest+json"),
          Map.entry("txt", "text/plain; charset=utf-8"),
          Map.entry("svg", "image/svg+xml"),
          Map.entry("png", "image/png"),
          Map.entry("ico", "image/x-icon"),
          Map.entry("woff2", "font/woff2"));

  private final Map<String, StaticFile> files = new HashMap<>();

  /** A file's entity tag and its prepared responses: uncompressed, gzipped and 304 Not Modified. */
  private record StaticFile(
      String tag, Response uncompressed, Response gzipped, Response notModified) {}

  record WalletSettings(Optional<String> relay) {}

  /** Returns a UI without files, for a server that has only operations. */
  public static WebUi none() {
    return new WebUi(Map.of(), "", List.of());
  }

  private WebUi(Map<String, byte[]> contents, String policy, List<MobileWallet> wallets) {
    contents.forEach((name, bytes) -> {
      if (!name.endsWith(GZIP_SUFFIX)) {
        files.put(
            name.equals(INDEX) ? "/" : "/" + name,
            prepareFile(name, bytes, contents.getOrDefault(name + GZIP_SUFFIX, bytes), policy));
      }
    });
    if (!contents.isEmpty()) {
      byte[] json = walletsJson(wallets);
      files.put("/" + WALLETS, prepareFile(WALLETS, json, json, policy));
    }
  }

  /**
   * Returns the content of {@code wallets.json}, which tells the web UI which mobile wallets its
   * content security policy allows.
   */
  private static byte[] walletsJson(List<MobileWallet> wallets) {
    Map<String, WalletSettings> settings = new LinkedHashMap<>();
    wallets.forEach(wallet ->
        settings.put(wallet.vendor().id(), new WalletSettings(wallet.relay().map(URI::toString))));
    return Json.write(settings).getBytes(StandardCharsets.UTF_8);
  }

  private static StaticFile prepareFile(String name, byte[] bytes, byte[] gzipped, String policy) {
    byte[] digest = PayloadHash.SHA_256.digest(Bytes.wrap(bytes)).toBytes();
    String tag = "\"" + HexFormat.of().formatHex(digest, 0, 16) + "\"";
    Response notModified =
        Response.empty(304)
            .with(Map.of("ETag", "W/" + tag, "Content-Security-Policy", policy))
            .with(HEADERS);
    Response uncompressed = fileResponse(name, bytes).with(notModified.headers());
    return new StaticFile(
        tag,
        uncompressed,
        gzipped.length == bytes.length
            ? uncompressed
            : fileResponse(name, gzipped)
                .with(notModified.headers())
                .with(Map.of("Content-Encoding", "gzip")),
        notModified);
  }

  private static Response fileResponse(String name, byte[] body) {
    return Response.of(200, mediaType(name), Buffer.buffer(body), Response.Body.SHARED);
  }

  private static String mediaType(String name) {
    String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    return MEDIA_TYPES.getOrDefault(extension, "application/octet-stream");
  }

  /**
   * Loads the web UI from a class path folder. If the folder has no {@code index.html}, the result
   * has no files.
   *
   * @param folder the folder's name, ending with a slash
   * @param rpcs the RPCs that the UI may call
   * @param wallets the wallets whose hosts the UI may contact
   */
  public static WebUi read(String folder, List<URI> rpcs, List<MobileWallet> wallets) {
    URL index = WebUi.class.getClassLoader().getResource(folder + INDEX);
    try {
      return new WebUi(
          index == null
              ? Map.of()
              : index.openConnection() instanceof JarURLConnection jar
                  ? inJar(jar, folder)
                  : inFolder(Path.of(index.toURI()).resolveSibling(".").normalize()),
          ContentSecurityPolicy.of(rpcs, wallets),
          wallets);
    } catch (IOException | URISyntaxException broken) {
      throw new IllegalStateException("the web UI in " + index + " cannot be read", broken);
    }
  }

  private static Map<String, byte[]> inFolder(Path folder) throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    List<Path> found;
    try (var files = Files.walk(folder)) {
      found = files.filter(Files::isRegularFile).toList();
    }
    for (Path file : found) {
      URI name = folder.toUri().relativize(file.toUri());
      contents.put(name.getPath(), Files.readAllBytes(file));
    }
    return contents;
  }

  private static Map<String, byte[]> inJar(JarURLConnection connection, String folder)
      throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    connection.setUseCaches(false);
    try (JarFile jar = connection.getJarFile()) {
      for (Enumeration<JarEntry> all = jar.entries(); all.hasMoreElements(); ) {
        JarEntry entry = all.nextElement();
        if (entry.getName().startsWith(folder) && !entry.isDirectory()) {
          try (InputStream in = jar.getInputStream(entry)) {
            contents.put(entry.getName().substring(folder.length()), in.readAllBytes());
          }
        }
      }
    }
    return contents;
  }

  /**
   * Returns whether the path names one of the web UI's files. Always true for {@code /}, even if
   * the node was built without the web UI.
   */
  public boolean has(String path) {
    return path.equals("/") || files.containsKey(path);
  }

  /** Returns the response with the requested file, or an error response. */
  public Response response(Request request) {
    StaticFile file = files.get(request.path());
    if (file == null) {
      return Response.of(has(request.path()) ? Problem.NO_WEB_UI : Problem.NO_SUCH_PATH);
    }
    if (!request.isGetOrHead()) {
      return Response.of(Problem.WRONG_METHOD);
    }
    if (request.header("If-None-Match").orElse("").contains(file.tag())) {
      return file.notModified();
    }
    return request.header("Accept-Encoding").orElse("").contains("gzip")
        ? file.gzipped()
        : file.uncompressed();
  }
}
