package dev.mallard.chain.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.GoModule;
import dev.mallard.chain.TestPorts;
import dev.mallard.chain.kit.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A real etcd cluster of one member: the program in {@code -Dmallard.etcd}, or that of test
 * networks.
 */
public final class EtcdMember implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final URI url;
  private final ProcessBuilder command;
  private Process process;

  private EtcdMember(URI url, ProcessBuilder command) {
    this.url = url;
    this.command = command;
  }

  /** The program that {@link #start(Path)} runs. */
  public static String program() throws Exception {
    String given = System.getProperty("mallard.etcd", "");
    return given.isEmpty() ? GoModule.program("etcd").toString() : given;
  }

  /** etcd 3.4: the program in {@code -Dmallard.etcd34}, or the one that .ci/run unpacks. */
  public static String oldestProgram() {
    Path program =
        Path.of(System.getProperty("mallard.etcd34", "../target/tools/etcd-3.4/usr/bin/etcd"));
    assertTrue(
        Files.isExecutable(program),
        program + " is missing: run .ci/run, or name etcd 3.4 in -Dmallard.etcd34");
    return program.toAbsolutePath().toString();
  }

  /** Returns when it answers. */
  public static EtcdMember start(Path folder) throws Exception {
    return start(folder, "http", "", List.of());
  }

  /** The same with more of etcd's options. */
  public static EtcdMember start(Path folder, List<String> options) throws Exception {
    return start(folder, "http", "", options);
  }

  static EtcdMember start(Path folder, String scheme, String query, List<String> options)
      throws Exception {
    return start(program(), folder, scheme + "://127.0.0.1:PORT/mallard/" + query, options);
  }

  /**
   * Returns when it answers.
   *
   * @param place its {@link #url}, with {@code PORT} for the port
   */
  public static EtcdMember start(String program, Path folder, String place, List<String> options)
      throws Exception {
    URI url = URI.create(place.replaceFirst("PORT", Integer.toString(TestPorts.free())));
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
      Eventually.is("an answer of etcd", PATIENCE, this::isUp);
    } catch (Exception | AssertionError e) {
      close();
      throw e;
    }
  }

  /** Kills it and starts it again, with more options. */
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

  /** Of a ledger in it. */
  public URI url() {
    return url;
  }

  /** Runs etcdctl on it, without TLS. Spaces separate the arguments. */
  public void ctl(String arguments) throws Exception {
    List<String> line =
        new ArrayList<>(
            List.of(
                GoModule.program("etcd").toString(),
                "ctl",
                "--endpoints=127.0.0.1:" + url.getPort()));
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
