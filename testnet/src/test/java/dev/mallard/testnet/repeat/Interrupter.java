package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.cli.Mallard;
import dev.mallard.cli.SendingCommand;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.web3j.crypto.Hash;
import picocli.CommandLine;

/**
 * Runs commands behind proxies of their chains, and kills them at a transaction. A kill is as
 * abrupt as SIGKILL: the chains hear nothing more, and the records and chain files are put back as
 * they were at that moment.
 */
public final class Interrupter implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The age at which the executor stops waiting for a transaction that is still in the pool. */
  private static final Duration STUCK_AGE = Duration.ofMinutes(1);

  /** On a connection that stays open, a longer response would wait for a delayed TCP ACK. */
  private static final int ONE_WRITE_BYTES = 4_000;

  private static final Pattern SENT_MILLIS = Pattern.compile("(?<=\"sentMillis\":)\\d+");

  private final Path folder;
  private final String previousState;
  private final Map<ObservedChain, StubHttpServer> proxies = new LinkedHashMap<>();
  private final Set<String> seen = new HashSet<>();
  private Supplier<Point> points = () -> Point.NEVER;
  private volatile Map<Path, String> filesAtKill;
  private ObservedChain withPending;
  private volatile Responder responder;
  private final Set<ObservedChain> withUnderpriced = new HashSet<>();

  /** When a command is killed, relative to one of its transactions. */
  public enum Point {
    NEVER,
    BEFORE_SENDING,
    /**
     * The transaction is pending at the kill. It is mined as soon as a later command waits or
     * sends, and so wins against any replacement.
     */
    WHILE_PENDING,
    /**
     * The transaction is stuck with too low a fee. No block is mined until a later command sends,
     * so that command's replacement wins.
     */
    WHILE_UNDERPRICED,
    AFTER_INCLUSION
  }

  /** Responds in place of the chains. */
  @FunctionalInterface
  public interface Responder {
    byte[] respond(ObservedChain chain, String path, byte[] body) throws IOException;
  }

  /** Uses a folder that holds all files of the commands. In arguments, "./" stands for it. */
  public Interrupter(Path folder) {
    this.folder = folder;
    this.previousState =
        Objects.requireNonNull(
            System.getProperty(SendingCommand.STATE_PROPERTY),
            "without TemporaryState, later tests would keep their records in the home folder");
    System.setProperty(SendingCommand.STATE_PROPERTY, folder.resolve("state").toString());
  }

  public void observe(ObservedChain chain) throws IOException {
    proxies.put(chain, StubHttpServer.start("/", exchange -> handle(chain, exchange)));
  }

  public List<ObservedChain> chains() {
    return List.copyOf(proxies.keySet());
  }

  /** Returns the URL of a chain's proxy. */
  public URI url(ObservedChain chain) {
    return URI.create(proxies.get(chain).url());
  }

  /** Passes all requests to a responder, or to the chains again if it is null. */
  public void respondWith(Responder replacement) {
    responder = replacement;
  }

  /** Kills the running command now. */
  public synchronized void kill() throws IOException {
    filesAtKill = files();
  }

  /** Runs a command without a kill. */
  public Result run(String line) throws Exception {
    return run(line, () -> Point.NEVER);
  }

  /** Describes the transactions that the chains have included since the last call. */
  public synchronized List<String> newTransactions() throws IOException {
    includePending();
    List<String> all = new ArrayList<>();
    for (ObservedChain chain : proxies.keySet()) {
      all.addAll(chain.newTransactions());
    }
    return all;
  }

  /** Returns whether a transaction still waits for its replacement. */
  public synchronized boolean hasUnderpriced() {
    return !withUnderpriced.isEmpty();
  }

  /**
   * Runs a command. Whenever it sends a new transaction, {@code chosen} supplies the point at which
   * the command is killed, if at all.
   */
  public Result run(String line, Supplier<Point> chosen) throws Exception {
    synchronized (this) {
      points = chosen;
      filesAtKill = null;
    }
    Instant startedAt = Instant.now();
    String[] words = route(line, true).replace(" ./", " " + folder + "/").split(" ", -1);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine command =
        Mallard.commandLineFor(words).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    restore(files(), true);
    FutureTask<Integer> exit = new FutureTask<>(() -> command.execute(words));
    Thread thread = Thread.ofPlatform().daemon().start(exit);
    while (!thread.join(Duration.ofMillis(10))) {
      assertTrue(
          Instant.now().isBefore(startedAt.plus(TIMEOUT)), () -> line + " hangs:\n" + out + err);
      if (filesAtKill != null) {
        thread.interrupt();
      }
      includeIfAwaited(thread);
    }
    restore(filesAtKill == null ? files() : filesAtKill, false);
    int code = exit.get();
    return new Result(
        line,
        filesAtKill == null ? code : Result.KILLED,
        out.toString(),
        err.toString(),
        out.toString() + err);
  }

  private synchronized void includeIfAwaited(Thread command) throws IOException {
    if (withPending != null
        && filesAtKill == null
        && Stream.of(command.getStackTrace())
            .anyMatch(frame ->
                frame.getClassName().equals(TimedWait.class.getName())
                    && frame.getMethodName().equals("pause"))) {
      includePending();
    }
  }

  private synchronized void handle(ObservedChain chain, HttpExchange exchange) throws IOException {
    int status = 200;
    byte[] response;
    try {
      response =
          forward(
              chain, exchange.getRequestURI().toString(), exchange.getRequestBody().readAllBytes());
    } catch (HttpStatusException refused) {
      status = refused.status();
      response = refused.body().getBytes(StandardCharsets.UTF_8);
    }
    try (exchange) {
      if (response.length > ONE_WRITE_BYTES) {
        exchange.getResponseHeaders().add("Connection", "close");
      }
      exchange.sendResponseHeaders(status, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private byte[] forward(ObservedChain chain, String path, byte[] body) throws IOException {
    Responder replacement = responder;
    if (replacement != null) {
      return replacement.respond(chain, path, body);
    }
    if (filesAtKill != null) {
      throw new HttpStatusException(503, "", "killed");
    }
    Optional<String> transaction = chain.transactionIn(path, body);
    if (transaction.isPresent() && withUnderpriced.remove(chain)) {
      seen.add(transaction.get());
      byte[] response = chain.request(path, body);
      chain.includePending();
      return response;
    }
    if (transaction.isPresent()) {
      includePending();
    }
    switch (transaction.isPresent() && seen.add(transaction.get()) ? points.get() : Point.NEVER) {
      case NEVER -> {
        return chain.request(path, body);
      }
      case BEFORE_SENDING -> {}
      case WHILE_PENDING -> {
        chain.sendWithoutBlock(path, body);
        withPending = chain;
      }
      case WHILE_UNDERPRICED -> {
        chain.sendWithoutBlock(path, body);
        chain.raiseFees();
        withUnderpriced.add(chain);
        ageRecords(STUCK_AGE);
      }
      case AFTER_INCLUSION -> {
        chain.sendWithoutBlock(path, body);
        chain.includePending();
      }
    }
    kill();
    throw new HttpStatusException(503, "", "killed");
  }

  private void includePending() throws IOException {
    if (withPending != null) {
      withPending.includePending();
      withPending = null;
    }
  }

  /** Backdates the recent records, so that a repeat finds their transactions stuck. */
  public void ageRecords(Duration age) throws IOException {
    long latest = Instant.now().minus(age).toEpochMilli();
    Map<Path, String> records = new HashMap<>();
    collect(folder.resolve("state/transactions/open"), records);
    for (Map.Entry<Path, String> file : records.entrySet()) {
      String[] parts = file.getValue().split("[0-9a-f]{64}\n", 2);
      String body =
          SENT_MILLIS
              .matcher(parts[1])
              .replaceAll(sent -> Long.toString(Math.min(latest, Long.parseLong(sent.group()))));
      byte[] checksum = Hash.sha256(body.getBytes(StandardCharsets.UTF_8));
      Files.writeString(file.getKey(), parts[0] + HexFormat.of().formatHex(checksum) + "\n" + body);
    }
  }

  /**
   * Reads the commands' transaction records, and the files that can hold an RPC URL, such as chain
   * files.
   */
  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new HashMap<>();
    collect(folder, files);
    return files;
  }

  private void collect(Path path, Map<Path, String> files) throws IOException {
    if (Files.isDirectory(path)) {
      try (Stream<Path> children = Files.list(path)) {
        for (Path child : children.toList()) {
          collect(child, files);
        }
      }
    } else if (path.getFileName().toString().matches(".*[.](toml|rpc)|[0-9a-f]{64}")) {
      files.put(path, Files.readString(path));
    }
  }

  private void restore(Map<Path, String> files, boolean isProxied) throws IOException {
    Map<Path, String> present = files();
    for (Path file : present.keySet()) {
      if (!files.containsKey(file)) {
        Files.delete(file);
      }
    }
    for (Map.Entry<Path, String> file : files.entrySet()) {
      String text = route(file.getValue(), isProxied);
      if (!text.equals(present.get(file.getKey()))) {
        Files.writeString(file.getKey(), text);
      }
    }
  }

  private String route(String text, boolean isProxied) {
    String routed = text;
    for (Map.Entry<ObservedChain, StubHttpServer> proxy : proxies.entrySet()) {
      String direct = "127.0.0.1:" + proxy.getKey().port();
      String proxied = "127.0.0.1:" + proxy.getValue().port();
      routed = isProxied ? routed.replace(direct, proxied) : routed.replace(proxied, direct);
    }
    return routed;
  }

  @Override
  public void close() {
    proxies.values().forEach(StubHttpServer::close);
    System.setProperty(SendingCommand.STATE_PROPERTY, previousState);
  }
}
