package dev.mallard.chain.etcd;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.GoModule;
import dev.mallard.fixture.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a real single-member etcd cluster. The executable is the one in {@code -Dmallard.etcd}, or
 * else the test networks' build.
 */
public final class EtcdMember implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  private final URI url;
  private final ProcessBuilder command;
  private Process process;

  private EtcdMember(URI url, ProcessBuilder command) {
    this.url = url;
    this.command = command;
  }

  /** Returns the path of the executable that {@link #start(Path)} runs. */
  public static String program() throws Exception {
    String given = System.getProperty("mallard.etcd", "");
    return given.isEmpty() ? GoModule.program("etcd").toString() : given;
  }

  /**
   * Returns the path of etcd 3.4: the executable in {@code -Dmallard.etcd34}, or else the one that
   * .ci/run unpacks.
   */
  public static String oldestProgram() {
    Path program =
        Path.of(System.getProperty("mallard.etcd34", "../target/tools/etcd-3.4/usr/bin/etcd"));
    assertTrue(
        Files.isExecutable(program),
        program + " is missing: run .ci/run, or name etcd 3.4 in -Dmallard.etcd34");
    return program.toAbsolutePath().toString();
  }

  /** Starts a member and waits until it responds. */
  public static EtcdMember start(Path folder) throws Exception {
    return start(folder, "http", "", List.of());
  }

  /** Starts a member with extra etcd options, and waits until it responds. */
  public static EtcdMember start(Path folder, List<String> options) throws Exception {
    return start(folder, "http", "", options);
  }

  static EtcdMember start(Path folder, String scheme, String query, List<String> options)
      throws Exception {
    return start(program(), folder, scheme + "://127.0.0.1:PORT/mallard/" + query, options);
  }

  /**
   * Starts the given executable and waits until it responds.
   *
   * @param urlTemplate the template of the member's {@link #url}, with {@code PORT} in place of the
   *     port
   */
  public static EtcdMember start(
      String program, Path folder, String urlTemplate, List<String> options) throws Exception {
    URI url = URI.create(urlTemplate.replaceFirst("PORT", Integer.toString(TestPorts.free())));
    String client = url.getScheme() + "://127.0.0.1:" + url.getPort();
    List<String> command =
        new ArrayList<>(
            List.of(
                program,
                "--data-dir=" + folder.resolve("data"),
                "--unsafe-no-fsync",
                "--heartbeat-interval=20",
                "--election-timeout=100",
                "--listen-peer-urls=http://127.0.0.1:0",
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client));
    command.addAll(options);
    EtcdMember member =
        new EtcdMember(
            url,
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("etcd.log").toFile()));
    member.launch();
    return member;
  }

  private void launch() throws Exception {
    process = command.start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    try {
      waitFor("a response from etcd", START_TIMEOUT, this::isUp);
    } catch (Exception | AssertionError e) {
      close();
      throw e;
    }
  }

  /** Kills the member and restarts it with additional options. */
  void restart(String... options) throws Exception {
    close();
    command.command().addAll(List.of(options));
    launch();
  }

  private boolean isUp() {
    if (!process.isAlive()) {
      throw new IllegalStateException("etcd ended with " + process.exitValue());
    }
    try (EtcdLedger ledger = new EtcdLedger(url)) {
      return ledger.newest() >= 0;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Returns the URL of a ledger in this cluster. */
  public URI url() {
    return url;
  }

  /** Runs etcdctl against this member. Spaces separate the arguments. */
  public void ctl(String arguments) throws Exception {
    runTool(
        "ctl --endpoints=" + url.getScheme() + "://127.0.0.1:" + url.getPort() + " " + arguments);
  }

  /** Turns authentication on, with the user root and the password "secret". */
  void enableAuthentication(String ctlOptions) throws Exception {
    for (String step :
        List.of("user add root:secret", "user grant-role root root", "auth enable")) {
      ctl(step + " " + ctlOptions);
    }
  }

  /** Kills the member, and starts it on a new folder that is restored from a snapshot. */
  void restore(Path snapshot, Path folder) throws Exception {
    runTool("utl snapshot restore " + snapshot + " --data-dir=" + folder);
    restart("--data-dir=" + folder);
  }

  private static void runTool(String arguments) throws Exception {
    List<String> line = new ArrayList<>(List.of(GoModule.program("etcd").toString()));
    line.addAll(List.of(arguments.split(" ")));
    Process ctl = new ProcessBuilder(line).redirectErrorStream(true).start();
    String output = new String(ctl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, ctl.waitFor(), output);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
